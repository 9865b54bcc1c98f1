// The machines whose work a report or a score sheet may lack.
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { networkTexts } from './texts'

export function Unheard({ title, machines }: { title: string; machines: { name: string; heard_ms: number }[] }) {
  const { t } = useWords(networkTexts)
  if (machines.length === 0) return null
  return (
    <Note tone="wait" title={title}>
      {machines.map(({ name, heard_ms: ms }, i) => (
        <p key={i}>{ms === 0 ? t('roster.neverHeard', { name }) : t('roster.heard', { name, at: showMoment(ms) })}</p>
      ))}
    </Note>
  )
}
