// What has become of a document at each of its addressees, with their replies.
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { Link, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import type { Addressee } from './calls'
import { dispatchTexts } from './texts'

const tones = {
  queued: 'plain',
  unjoined: 'wait',
  arrived: 'plain',
  registered: 'ok',
  returned: 'bad',
  refused: 'bad',
  unsent: 'bad',
} as const

type Props = {
  addressees: Addressee[]
  /** The codes of the communes whose files wait for their allowance. */
  filesWaitAt?: string[]
}

export function Addressees({ addressees, filesWaitAt = [] }: Props) {
  const { t } = useWords(dispatchTexts)
  const explain = ({ state, number, reason }: Addressee) => {
    if (state === 'queued' || state === 'arrived') return undefined
    if (state === 'registered') return number === undefined ? undefined : t('dispatch.number', { number })
    return reason ?? t(`dispatch.why.${state}`)
  }
  const mayLackFiles = ({ code, state }: Addressee) =>
    (state === 'arrived' || state === 'registered') && filesWaitAt.includes(code)
  const columns: Column<Addressee>[] = [
    { id: 'name', header: t('dispatch.to'), value: ({ name }) => name, sortable: 'asc' },
    {
      id: 'state',
      header: t('dispatch.status'),
      value: ({ state }) => t(`dispatch.state.${state}`),
      cell: ({ state }) => <Chip tone={tones[state]}>{t(`dispatch.state.${state}`)}</Chip>,
      detail: (to) => (mayLackFiles(to) ? dotted(explain(to), t('allowance.addressee')) : explain(to)),
      sortable: 'asc',
    },
    {
      id: 'replies',
      header: t('dispatch.replies'),
      value: ({ replies }) => replies.map(({ number }) => number).join(', '),
      cell: ({ replies }) =>
        replies.map(({ collection, id, number, subject }) => (
          <div key={id}>
            <Link to={paths.record(collection, id)}>{number || t('dispatch.replies')}</Link> {subject}
          </div>
        )),
      sortable: 'asc',
    },
  ]
  return <Table label={t('dispatch.to')} columns={columns} rows={addressees} rowKey={({ code }) => code} />
}
