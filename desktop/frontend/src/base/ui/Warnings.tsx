// Why a form wasn't sent, with a link to each field. It stays in sight above the form's buttons.
import { Fragment } from 'react'
import { useWords } from '../i18n'
import css from './form.module.css'
import { Note } from './Note'
import { ProblemNote } from './ProblemNote'
import { focusInput, uncoverFocus, type Warning } from './useWarnings'

type Props = { refusal: unknown; refusalTitle: string; errors: Warning[]; doubts: Warning[] }

function makeRoom(summary: HTMLElement | null) {
  summary?.scrollIntoView({ block: 'nearest' })
  uncoverFocus(summary?.closest('form') ?? null)
}

export function Warnings({ refusal, refusalTitle, errors, doubts }: Props) {
  const { t } = useWords()
  const refused = refusal !== null && refusal !== undefined
  const all = refused ? errors : [...errors, ...doubts]
  if (!refused && all.length === 0) return null
  const list = all.length > 0 && (
    <ul>
      {[...new Set(all.map(({ says }) => says))].map((says, i) => (
        <Line key={i} says={says} about={all.filter((one) => one.says === says && one.input !== undefined)} />
      ))}
    </ul>
  )
  return (
    <div ref={makeRoom} className={css.warnings} data-warnings>
      {refused ? (
        <ProblemNote error={refusal} title={refusalTitle}>
          {list}
        </ProblemNote>
      ) : (
        <Note tone={errors.length > 0 ? 'bad' : 'wait'} title={t(errors.length > 0 ? 'form.fix' : 'form.check')} alert>
          {list}
        </Note>
      )}
    </div>
  )
}

/** Fields of which the same is said share a line. */
function Line({ says, about }: Pick<Warning, 'says'> & { about: Warning[] }) {
  return (
    <li>
      {about.map(({ key, input, label }, i) => (
        <Fragment key={key}>
          {i > 0 && ' · '}
          <a
            href={`#${input}`}
            onClick={(event) => {
              event.preventDefault()
              focusInput(event.currentTarget.closest('form'), input)
            }}
          >
            {label ?? says}
          </a>
        </Fragment>
      ))}
      {about.length === 0 ? says : about[0]?.label !== undefined && <>: {says}</>}
    </li>
  )
}
