// The week as a text for Zalo. An item that is kept out stays out, whoever copies the week next.
import { Checkbox } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useChange } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { copyText } from '../../../base/ui/clipboard'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import type { Item, Week } from './calls'
import css from './schedule.module.css'
import { scheduleTexts } from './texts'

export function ZaloDialog({ week, writes, close }: { week: Week; writes: boolean; close: () => void }) {
  const { t } = useWords(scheduleTexts)
  const notice = useNotice()
  const client = useQueryClient()
  const change = useChange()
  const toggle = useMutation({
    scope: { id: 'schedule' }, // One after the other, so that the last one's end is the end of all.
    mutationFn: (item: Item) =>
      change('meetings', item.id, { version: item.version, values: { NoiBo: item.private !== true } }),
    // The text must have followed before it can be copied.
    onSettled: () => client.invalidateQueries({ queryKey: ['records', 'schedule'] }),
  })
  const copy = useMutation({
    mutationFn: () => copyText(week.text),
    onSuccess: (copied) => {
      if (!copied) return
      notice(t('week.copied'))
      close()
    },
  })
  return (
    <FormDialog
      title={t('week.zalo')}
      size="lg"
      onClose={close}
      mutation={toggle.isPending ? toggle : copy}
      onSubmit={() => copy.mutate()}
      submitLabel={t('week.copy')}
    >
      {week.items
        .filter(({ title }) => title !== '')
        .map((item) => (
          <Checkbox
            key={item.id}
            label={dotted(showDate(item.day).slice(0, 5), item.hour, item.title)}
            checked={item.private !== true}
            disabled={!writes}
            onChange={() => toggle.mutate(item)}
          />
        ))}
      {toggle.isError && <ProblemNote error={toggle.error} />}
      <pre className={css.text} role="region" tabIndex={0} aria-label={t('week.sent')}>
        {week.text}
      </pre>
      {copy.data === false && <Note tone="wait" title={t('week.notCopied')} alert />}
    </FormDialog>
  )
}
