// What a page's `Method` says about one of its figures.
import { capital } from '../../base/format/text'
import type { Card, Explanation, Question } from './calls'
import { sentences, useChangeWords } from './changeWords'
import css from './kpi.module.css'
import { Paragraphs, Topic } from './Method'
import { useFigures } from './queries'
import { Awaited } from './Sheet'
import { Source } from './Source'

type Props = {
  card: Card
  open: boolean
  question: Question
  /** The page's tiles have their short names. */
  short: boolean
  /** The figure's explanation, if the page has read it. Then it is printed too. */
  explained: Explanation | undefined
}

export function FigureTopic({ card, open, question, short, explained }: Props) {
  const { label, shortName, amount, bounds, judgedValue, direction } = useChangeWords()
  const { usual } = card
  const name = label(card.label)
  const value = usual !== undefined && usual.direction !== 0 && judgedValue(usual, card)
  const caveats = [bounds(card.now, card.unit), usual && value && `${value}, ${direction(usual)}`].flatMap((text) =>
    text ? `${capital(text)}.` : [],
  )
  return (
    <Topic
      title={capital(short && !name.startsWith(shortName(card)) ? shortName(card) : name)}
      value={amount(card.now, card.unit)}
      open={open}
      more={explained === undefined && <ReadDefinition id={card.id} question={question} />}
    >
      {explained ? (
        <>
          <Paragraphs texts={caveats} />
          <Definition figure={explained} />
        </>
      ) : (
        caveats.length > 0 && <Paragraphs texts={caveats} />
      )}
    </Topic>
  )
}

function ReadDefinition({ id, question }: { id: string; question: Question }) {
  const explained = useFigures(['figure', id, question], (api) => api.explainFigure(id, question))
  return explained.data ? <Definition figure={explained.data} /> : <Awaited query={explained} />
}

/** What the figure means, how it was judged, and its formula. */
function Definition({ figure }: { figure: Explanation }) {
  const { t, number, range, judgedValue } = useChangeWords()
  const { card, change } = figure
  const { usual } = card
  const value = usual && judgedValue(usual, card)
  return (
    <>
      <Source of={figure} />
      <Paragraphs
        texts={[
          sentences(
            card.target !== null && `${capital(t('figures.target', { value: number(card.target, card.unit) }))}.`,
            usual &&
              sentences(
                usual.left_out > 0 && t('figures.changes.leftOut', { n: usual.left_out }),
                value && `${value}.`,
                t(`figures.changes.usual.${usual.back ? 'back' : usual.verdict}`),
                range(usual, card),
              ),
          ),
        ]}
      />
      <details className={css.formula}>
        <summary>{t('figures.definition', { version: figure.pack })}</summary>
        {change && card.unit === 'percent' && <p>{t('figures.changes.contributionIs')}</p>}
        <pre lang="en">
          {figure.parts.map((part) => [`${part.id} (${part.file})`, ...part.definition].join('\n  ')).join('\n')}
        </pre>
      </details>
    </>
  )
}
