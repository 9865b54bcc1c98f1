// The one step for an item of a commune's list: a reminder, a mark, the machine's own page, or else the telephone.
import { Button } from '@mantine/core'
import { useApi, useRights } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { OpenPage } from '../../machine/machines/OpenPage'
import { directivesCalls } from '../../office/directives/calls'
import { reportsCalls } from '../../office/reports/calls'
import { machinesOf } from '../province/machinesOf'
import { provincePaths } from '../province/paths'
import { CallButton } from './CallButton'
import { watchCalls, type AttentionItem } from './calls'
import type { Lost } from './Lost'
import { watchPaths } from './paths'
import { watchTexts } from './texts'
import { useChange } from './useOffices'

/** The needs of a machine that can't be reached although its office is connected. */
const outOfReach = ['missing', 'locked', 'unheard']

/** Without an `item`, the step is the telephone. `short` leaves out the number, where the page has it already. */
type Props = { office: Office; item: AttentionItem | undefined; short?: boolean; revoke: (machine: Lost) => void }

export function Step({ office, item, short = false, revoke }: Props) {
  const { t } = useWords(watchTexts)
  const atCentre = useAtCentre()
  const { may } = useRights()
  const need = item?.need
  if (item?.step === 'seen' || (item?.step === 'remind' && may('write')))
    return <Settle key={item.id} commune={office.code} item={item} />
  if (need?.kind === 'lost')
    return (
      <Button color="red" onClick={() => revoke({ device: need.device, name: `${need.machine}, ${office.name}` })}>
        {t('watch.cut')}
      </Button>
    )
  if (need?.kind === 'replace')
    return (
      <Button component={Link} to={atCentre ? provincePaths.communes : machinesOf(office.name)} variant="default">
        {t(atCentre ? 'offices.open' : 'replace.open')}
      </Button>
    )
  if (need !== undefined && need.device !== '' && !outOfReach.includes(need.kind) && office.connected)
    return <OpenPage machine={need} />
  if (office.phone !== undefined) return <CallButton phone={office.phone} short={short} />
  return (
    !short &&
    item !== undefined &&
    item.gravity !== 'advisory' && (
      <Button component={Link} to={`${watchPaths.office(office.code)}?edit`} variant="subtle">
        {t('offices.addPhone')}
      </Button>
    )
  )
}

/** Reminds this commune alone, or marks a fact as seen. */
function Settle({
  commune,
  item: { id, step, topic, subject = '', value = 0 },
}: {
  commune: string
  item: AttentionItem
}) {
  const { t } = useWords(watchTexts)
  const [watch, reports, directives] = [useApi(watchCalls), useApi(reportsCalls), useApi(directivesCalls)]
  const change = useChange<undefined, unknown>(() => {
    if (step === 'seen') return watch.markSeen(commune, { id, value })
    return topic === 'report' ? reports.remindReport(subject, commune) : directives.remindDirective(subject, [commune])
  })
  const isReminded = step === 'remind' && change.isSuccess
  return (
    <>
      <Button
        variant="default"
        loading={change.isPending}
        disabled={isReminded}
        onClick={() => change.mutate(undefined)}
      >
        {t(step === 'seen' ? 'attention.seen' : isReminded ? 'attention.reminded' : 'attention.remind')}
      </Button>
      {change.isError && <ProblemNote error={change.error} />}
    </>
  )
}
