// The columns of the access log, which its page and a record's panel share.
import { useAtProvince, useRights } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import type { Column } from '../../../base/ui/Table'
import type { AccessLine } from './calls'
import { byWhom } from '../auditlog/byWhom'
import { auditLogTexts } from '../auditlog/texts'
import { accessLogFirstTexts } from './texts.first'

/** Whether the officer may read the access log. */
export function useReadsAccessLog(): boolean {
  const { may, leads } = useRights()
  return (useAtProvince() && may('read')) || may('manage') || leads
}

export function useAccessColumns(): Column<AccessLine>[] {
  const { t, label } = useWords(accessLogFirstTexts, auditLogTexts)
  const what = (line: AccessLine) =>
    label(line.what) + (line.repeats ? ` (${t('access.times', { n: line.repeats + 1 })})` : '')
  const failed = ({ kind }: AccessLine) => kind === 'refused' || kind === 'sign-in-failed' || kind === 'lost'
  return [
    { id: 'at', header: t('access.at'), kind: 'moment', width: 'fit', value: (line) => line.at_ms },
    {
      id: 'who',
      header: t('access.who'),
      primary: true,
      width: '23%',
      value: ({ name, officer }) => name ?? (officer === undefined ? t('access.unknown') : byWhom(officer, t)),
      detail: (line) => line.machine,
    },
    {
      id: 'what',
      header: t('access.what'),
      width: '30%',
      value: what,
      cell: (line) => (failed(line) ? <Chip tone="bad">{what(line)}</Chip> : what(line)),
    },
  ]
}
