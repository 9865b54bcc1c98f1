// Beside a register's figures and records at the province: the communes that don't use its latest version. Without
// this, a commune that can't enter something yet would look like one that has nothing to report.
import { useAtProvince, useRights } from '../../../base/api/queries'
import { Link } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { useCommunesBehind } from './queries'
import { definitionsPaths } from './paths'
import { definitionsFirstTexts } from './texts.first'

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
  const atProvince = useAtProvince()
  const { may } = useRights()
  return register !== undefined && atProvince && may('figures') && <Behind register={register} commune={commune} />
}

function Behind({ register, commune }: Props & { register: string }) {
  const { t } = useWords(definitionsFirstTexts)
  const { may } = useRights()
  const all = useCommunesBehind(register).data?.communes ?? []
  const behind = all.filter(({ code }) => commune === undefined || code === commune)
  if (behind.length === 0) return null
  const sentence = (which: 'without' | 'older', rows: typeof behind) => {
    const named = rows.slice(0, mostNamed).map(({ name }) => name)
    const others = rows.length > mostNamed ? ` ${t('definitions.behind.others', { n: rows.length - mostNamed })}` : ''
    return rows.length > 0 && `${t(`definitions.behind.${which}`, { names: named.join(', ') + others })} `
  }
  const without = behind.filter(({ using }) => using === 0)
  const older = behind.filter(({ using }) => using > 0)
  return (
    <Note tone="wait">
      <p>
        {sentence('without', without)}
        {sentence('older', older)}
        {may('manage') && <Link to={definitionsPaths.register(register)}>{t('definitions.whoHas')}</Link>}
      </p>
    </Note>
  )
}
