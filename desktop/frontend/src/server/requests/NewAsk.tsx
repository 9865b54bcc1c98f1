// The province sends something to some offices, whether or not they are in touch.
import { Button, Group, Radio } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { useShortcuts } from '../../base/ui/shortcuts'
import { dayMs, officeDay, readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { useJoined } from '../../feature/network/useJoined'
import { DateField } from '../../base/ui/DateField'
import { Dialog } from '../../base/ui/Dialog'
import { isForPeople, kinds } from './words'
import { Write } from './Write'
import { type Ask, asksCalls } from './calls'
import { asksTexts } from './texts'

/** Long enough for an office that is in touch once a week. */
const usualMs = 7 * dayMs

type Props = { communes: string[]; first?: Ask['kind'] | undefined; variant?: 'filled' | 'default' | 'subtle' }

/** With a kind to begin with, the form is open at once. */
export function NewAsk({ communes, first, variant = 'filled' }: Props) {
  const { t } = useWords(asksTexts)
  const api = useApi(asksCalls)
  const notice = useNotice()
  const now = useNow() ?? 0
  const joined = useJoined().data?.length ?? 0
  const [opened, setOpened] = useState(first !== undefined)
  const [kind, setKind] = useState(first ?? 'question')
  const [text, setText, draft] = useKeptText({ name: 'ask', title: t('asks.new') })
  const [to, setTo] = useState(communes)
  const [typedDue, setDue] = useState<string | null>(null)
  useShortcuts({ n: () => setOpened(true) })
  const shownDue = typedDue ?? showDate(officeDay(now + usualMs))
  const due = readDay(shownDue, now)
  const byMachine = !isForPeople(kind)
  const send = async (key: string) => {
    await api.askOffices({ kind, text, due: due ?? '', communes: to }, key)
    setOpened(false)
    notice(t('asks.queued'))
  }
  return (
    <>
      <Button variant={variant} aria-keyshortcuts="n" onClick={() => setOpened(true)}>
        {t('asks.new')}
      </Button>
      <Dialog size="lg" opened={opened} onClose={() => setOpened(false)} title={t('asks.new')}>
        <Group gap="xs" role="radiogroup" aria-label={t('asks.new')}>
          {kinds.map((one) => (
            <Radio
              key={one}
              name="kind"
              w={176}
              label={t(`asks.kind.${one}`)}
              checked={one === kind}
              onChange={() => setKind(one)}
            />
          ))}
        </Group>
        <Write
          label={t(byMachine ? 'asks.note' : 'asks.text')}
          hint={t(`asks.hint.${kind}`)}
          button={t('asks.sendTo', { n: to.length > 0 ? to.length : joined })}
          ready={due !== null && (byMachine || text.trim() !== '')}
          text={text}
          onText={setText}
          draft={draft}
          send={send}
        >
          <CommunePicker value={to} onChange={setTo} />
          <DateField
            label={t('asks.due')}
            typed={shownDue}
            onType={setDue}
            error={due === null && t('form.dateHint')}
          />
        </Write>
      </Dialog>
    </>
  )
}
