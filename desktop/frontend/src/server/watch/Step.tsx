// The one step of a commune's row: the machine's own page while it is connected, or else the telephone.
import { Button } from '@mantine/core'
import { useWords } from '../../base/i18n'
import { Link } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { OpenPage } from '../../machine/machines/OpenPage'
import { machinesOf } from '../province/machinesOf'
import { provincePaths } from '../province/paths'
import { CallButton } from './CallButton'
import type { Lost } from './Lost'
import { watchPaths } from './paths'
import { isStep, type Row } from './rows'
import { watchTexts } from './texts'

/** The needs of a machine that can't be reached although its office is connected. */
const outOfReach = ['missing', 'locked', 'unheard']

export const hasStep = ({ office, reason: { tab } }: Row) =>
  office !== undefined && (tab === 'needs' || tab === 'support' || isStep(tab))

export function Step({ row: { office, reason }, revoke }: { row: Row; revoke: (machine: Lost) => void }) {
  const { t } = useWords(watchTexts)
  const atCentre = useAtCentre()
  if (office === undefined) return null
  const need = reason.tab === 'needs' ? office.needs[0] : undefined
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
  if (office.phone !== undefined) return <CallButton phone={office.phone} />
  return (
    need !== undefined && (
      <Button component={Link} to={watchPaths.office(office.code)} variant="subtle">
        {t('offices.addPhone')}
      </Button>
    )
  )
}
