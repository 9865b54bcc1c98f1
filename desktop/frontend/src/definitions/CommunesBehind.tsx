// Beside a register's figures and records at the province: the communes that don't use its latest version. Without
// this, a commune that can't enter something yet would look like one that has nothing to report.
import type { RegisterDelivery } from '../api/definitions'
import { useNode, useRights } from '../api/queries'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import { Note } from '../ui/Note'
import { useDefinition } from './queries'

/** So many communes are named, and the others are counted. */
const mostNamed = 5

/** The register in which the province has defined a figure; undefined for a built-in figure. */
export const registerOfFigure = (figure = '') => /^([^.]+)\.tinh_/.exec(figure)?.[1]

type Props = {
  register: string | undefined
  /** The code of the one commune that the page shows. */
  commune?: string | undefined
}

export function CommunesBehind({ register, commune }: Props) {
  const atProvince = useNode().data?.role === 'province'
  // Only administrators may read who has which version.
  const { may } = useRights()
  return register !== undefined && atProvince && may('manage') && <Behind register={register} commune={commune} />
}

function Behind({ register, commune }: Props & { register: string }) {
  const { t } = useWords()
  const detail = useDefinition(register).data
  if (detail === undefined) return null
  const behind = detail.communes.filter(
    ({ code, joined, using }) => joined && using < detail.version && (commune === undefined || code === commune),
  )
  if (behind.length === 0) return null
  const sentence = (which: 'without' | 'older', rows: RegisterDelivery[]) => {
    const named = rows.slice(0, mostNamed).map(({ name }) => name)
    if (rows.length > mostNamed) named.push(t('definitions.behind.others', { n: rows.length - mostNamed }))
    return rows.length > 0 && `${t(`definitions.behind.${which}`, { names: named.join(', ') })} `
  }
  const without = behind.filter(({ using }) => using === 0)
  const older = behind.filter(({ using }) => using > 0)
  return (
    <Note tone="wait">
      <p>
        {sentence('without', without)}
        {sentence('older', older)}
        <Link to={paths.register(register)}>{t('definitions.whoHas')}</Link>
      </p>
    </Note>
  )
}
