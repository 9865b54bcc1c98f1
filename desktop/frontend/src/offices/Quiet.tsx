// Who is silent for a reason, late, or expected now: nothing to do yet, so one line for each reason.
import type { Office, ProvinceOffices } from '../api/types'
import { useWords } from '../i18n'
import css from './offices.module.css'
import { needsHand } from './search'
import { namesText, silenceText } from './words'

type Line = { key: string; chip: string; why: string; sure?: string; all: Office[]; find: string }

/** Searches for the offices of a line. */
type Show = (line: string) => void

export function Quiet({ province, show }: { province: ProvinceOffices; show: Show }) {
  const { t } = useWords()
  const { offices, silences } = province
  const byCode = new Map(offices.map((office) => [office.code, office]))
  const explained = silences.map((silence) => ({
    ...silenceText(silence, province, t),
    key: `${silence.cause}/${silence.name}`,
    all: silence.communes.flatMap((code) => byCode.get(code) ?? []),
    find: silence.communes.join(' '),
  }))
  const awaited = (['late', 'due'] as const).map((state) => ({
    key: state,
    chip: t(`offices.chip.${state}`),
    why: t(`offices.why.${state}`),
    all: offices.filter((office) => office.state === state && !needsHand(office)),
    find: t(`offices.word.${state}`),
  }))
  return (
    <>
      <Lines title={t('watch.explained')} lines={explained} show={show} />
      <Lines title={t('offices.quiet')} lines={awaited.filter(({ all }) => all.length > 0)} show={show} />
    </>
  )
}

function Lines({ title, lines, show }: { title: string; lines: Line[]; show: Show }) {
  const { t } = useWords()
  if (lines.length === 0) return null
  return (
    <section className={css.card}>
      <h2>
        {title} <span>{t('offices.count', { n: lines.flatMap(({ all }) => all).length })}</span>
      </h2>
      <table className={css.needs}>
        <tbody>
          {lines.map(({ key, chip, why, sure, all, find }) => {
            const unsent = all.reduce((sum, office) => sum + office.unsent, 0)
            return (
              <tr key={key}>
                <td className={css.chip}>
                  <span>{chip}</span>
                </td>
                <td>
                  <button type="button" className={css.link} onClick={() => show(find)}>
                    {namesText(all, t)}
                  </button>
                  <small>{why}</small>
                </td>
                <td>
                  {sure}
                  {unsent > 0 && <small>{t('offices.waits', { n: unsent })}</small>}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}
