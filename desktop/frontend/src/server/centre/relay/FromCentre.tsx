// What the centre has sent waits on the province's first page until somebody passes it on or declines it.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApart, useApi, useRights } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { useAtCentre } from '../../../feature/network/level'
import { PassOnDialog } from './PassOnDialog'
import { changeOf, countsOf, kindAndDue, stateOf, titleOf } from './words'
import { type Message, relayCalls } from './calls'
import { reportsPaths } from '../../../office/reports/paths'
import { relayTexts } from './texts'

// The uplink has a store of its own, whose changes the node's events don't announce.
const refetchInterval = 15_000

function pageOf({ kind, opens }: Message): string | undefined {
  if (opens === undefined) return undefined
  return kind === 'report' ? reportsPaths.report(opens) : paths.record('province_directives', opens)
}

export function FromCentre() {
  const { t } = useWords(relayTexts)
  const api = useApi(relayCalls)
  const { may } = useRights()
  const apart = useApart()
  const enabled = !useAtCentre() && !apart && may('read')
  const { data, error } = useQuery({
    queryKey: ['records', 'fromCentre'],
    queryFn: () => api.fromCentre(),
    refetchInterval,
    enabled,
  })
  const [showAll, setShowAll] = useState(false)
  // The dialog keeps the edition that was opened, so that the node refuses one that the officer hasn't read.
  const [opened, setOpened] = useState<Message | null>(null)
  const all = data?.messages ?? []
  if (!enabled || (all.length === 0 && error === null)) return null
  const waiting = all.filter(({ state }) => state === 'waiting')
  const mayDecide = ({ kind, withdrawn, holders, state }: Message) =>
    may(kind === 'rule' || kind === 'calendar' ? 'manage' : 'write') &&
    (withdrawn ? holders !== undefined : kind !== 'calendar' || state !== 'passed')
  const standing = (message: Message) =>
    message.state === 'waiting'
      ? changeOf(message, t)
      : dotted(stateOf(message, t), message.decided_by, countsOf(message, t))
  const columns: Column<Message>[] = [
    {
      id: 'title',
      header: t('asks.text'),
      value: (message) => titleOf(message, t),
      detail: (message) => dotted(kindAndDue(message, t), standing(message)),
    },
    {
      id: 'button',
      header: '',
      kind: 'actions',
      cell: (message) =>
        mayDecide(message) && (
          <Button variant="default" onClick={() => setOpened(message)}>
            {t(message.state === 'passed' ? 'relay.more' : 'relay.review')}
          </Button>
        ),
    },
  ]
  const toggle = all.length > waiting.length && (
    <Button size="compact-sm" variant="subtle" onClick={() => setShowAll(!showAll)}>
      {showAll ? t('relay.showWaiting') : t('relay.showAll', { n: all.length })}
    </Button>
  )
  return (
    <Card flush title={t('relay.title')} aside={toggle}>
      {showAll || waiting.length > 0 || error !== null ? (
        <Table
          hideHeader
          label={t('relay.title')}
          columns={columns}
          rows={data && (showAll ? all : waiting)}
          error={error}
          rowKey={({ id }) => id}
          href={pageOf}
        />
      ) : (
        <small>{t('relay.noneWaits')}</small>
      )}
      {opened !== null && <PassOnDialog message={opened} close={() => setOpened(null)} />}
    </Card>
  )
}
