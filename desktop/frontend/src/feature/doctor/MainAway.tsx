// What an officer can do while her PC is without the office's main machine.
import { hasProvince } from '../../base/api/hasProvince'
import type { NodeState } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { sendingText } from '../../feature/network/mainAway'
import { networkTexts } from '../../feature/network/texts'
import { diagnosticsTexts } from './texts'

export function MainAway({ node }: { node: NodeState }) {
  const { t } = useWords(diagnosticsTexts, networkTexts)
  const away = node.main_away
  if (away === undefined || node.lost === true) return null
  const travel = away.sending === 'none' ? hasProvince(node) && t('mainAway.none') : sendingText(away, t)
  return (
    <Note tone="wait" title={t(away.locked ? 'mainAway.locked' : 'mainAway.unreachable')}>
      <p>{t(away.locked ? 'mainAway.whoUnlocks' : 'mainAway.check')}</p>
      <p>
        {t('mainAway.goOn')} {travel}
      </p>
    </Note>
  )
}
