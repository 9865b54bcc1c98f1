// The communes to which a province has sent a setting, and how far it has got with each.
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Table, type Column } from '../../base/ui/Table'
import { addressesTexts } from './texts'

type Props<State> = {
  label: string
  communes: { code: string; name: string; state: State }[]
  /** In the order in which a commune goes through them. */
  states: readonly State[]
  nameOf: (state: State) => string
  hasLearned: (state: State) => boolean
  /** Stands below a commune that has received the setting and hasn't answered. */
  unanswered: string
}

export function LearnersTable<State extends string>(props: Props<State>) {
  const { label, communes, states, nameOf, hasLearned, unanswered } = props
  const { t } = useWords(addressesTexts)
  const columns: Column<(typeof communes)[number]>[] = [
    {
      id: 'name',
      header: t('addresses.commune'),
      sortable: 'asc',
      value: ({ name }) => name,
      detail: ({ state }) => state === 'arrived' && unanswered,
    },
    {
      id: 'state',
      header: t('addresses.state'),
      kind: 'badge',
      sortable: 'asc',
      value: ({ state }) => nameOf(state),
      sortValue: ({ state }) => states.indexOf(state),
      cell: ({ state }) => <Chip tone={hasLearned(state) ? 'ok' : 'wait'}>{nameOf(state)}</Chip>,
    },
  ]
  return (
    <Table
      exportable
      label={label}
      columns={columns}
      rows={communes}
      rowKey={({ code }) => code}
      sort={{ column: 'state', desc: false }}
    />
  )
}
