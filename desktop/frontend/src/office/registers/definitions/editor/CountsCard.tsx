// What the province counts, with each count's value on the dropped list.
import { Checkbox } from '@mantine/core'
import { Fragment, useState } from 'react'
import { showDecimal } from '../../../../base/format/number'
import { useWords } from '../../../../base/i18n'
import { Card } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { CountDialog } from './CountDialog'
import css from './editor.module.css'
import { byId, nextId, offeredSums, put, without } from './edits'
import { Problems } from './Problems'
import { namedRows, type Editing } from './useEditor'
import type { Count, Trial } from './calls'
import { editorTexts } from './texts'

export function CountsCard(editing: Editing) {
  const { t, label } = useWords(editorTexts)
  const { definition, sent, change, verdict, dropped } = editing
  const [opened, setOpened] = useState<Count>()
  // A count that was unticked stays in its row, so that it can be ticked again.
  const [unticked, setUnticked] = useState<Count[]>([])
  const own = [...definition.counts, ...unticked.filter(({ id }) => !byId(definition.counts, id))]
  const offered = offeredSums(
    definition,
    own,
    dropped?.proposal.sources ?? [],
    nextId([...own, ...(sent?.counts ?? [])]),
  )
  const all = [...own, ...offered].sort((a, b) => a.id - b.id)
  const tick = (count: Count, on: boolean) => {
    const kept = [...unticked, ...offered] // The offers keep their rows too.
    setUnticked(on ? without(kept, count.id) : put(kept, count))
    const counts = on ? put(definition.counts, count) : without(definition.counts, count.id)
    change({ ...definition, counts: counts.sort((a, b) => a.id - b.id) })
  }
  const add = () => setOpened({ id: nextId([...all, ...(sent?.counts ?? [])]), label: '', kind: 'count' })
  const hasHamlet = definition.fields.some(({ type, retired }) => type === 'hamlet' && retired !== true)
  const { trial } = verdict
  const aside = (
    <span>
      {t(hasHamlet ? 'editor.byHamlet' : 'editor.byCommune')}
      {trial && trial.rows > 0 && ` · ${t('editor.triedOn', { count: trial.rows })}`}
      {' · '}
      <button type="button" className={css.link} onClick={add}>
        {t('editor.addCount')}
      </button>
    </span>
  )
  const ofRows = trial?.refusals.find(({ field }) => field === undefined)
  return (
    <Card flush title={t('editor.counts')} aside={aside}>
      {all.length === 0 && <p className={`${css.line} ${css.remark}`}>{t('editor.noCounts')}</p>}
      {all.map((count) => {
        const by = byId(definition.fields, count.by)?.label.toLowerCase()
        const name = by === undefined ? count.label : t('editor.countBy', { label: count.label, by })
        const on = byId(definition.counts, count.id) !== undefined
        const result = on ? trial?.counts.find((one) => one.count === count.id) : undefined
        return (
          <div key={count.id} className={css.line} data-count={count.id}>
            <span className={css.count}>
              <Checkbox aria-label={name} checked={on} onChange={(e) => tick(count, e.currentTarget.checked)} />
              <span>
                <button type="button" title={t('editor.edit')} onClick={() => setOpened(count)}>
                  {name}
                </button>
                {count.target !== undefined && <Target count={count} target={count.target} />}
                <Problems of={verdict.problems.filter((problem) => problem.count === count.id)} />
              </span>
            </span>
            {result && (
              <Result count={count} result={result} money={byId(definition.fields, count.field)?.type === 'money'} />
            )}
          </div>
        )
      })}
      {ofRows && (
        <p className={`${css.line} ${css.doubt}`}>
          {t('editor.refused', { count: ofRows.rows, row: namedRows(ofRows), reason: label(ofRows.reason) })}
        </p>
      )}
      {verdict.trialError !== null && <ProblemNote error={verdict.trialError} title={t('editor.notTried')} />}
      {opened && (
        <CountDialog
          definition={definition}
          count={opened}
          close={() => setOpened(undefined)}
          keep={(count) => tick(count, true)}
        />
      )}
    </Card>
  )
}

function Target({ count, target }: { count: Count; target: number }) {
  const { t, language } = useWords(editorTexts)
  const value = showDecimal(target, language) + (count.kind === 'share' ? '%' : '')
  return <small>{t(count.better === 'low' ? 'editor.atMost' : 'editor.atLeast', { value })}</small>
}

function Result({ count, result, money }: { count: Count; result: Trial['counts'][number]; money: boolean }) {
  const { language } = useWords()
  const show = (n: number | null) => {
    if (n === null) return '–'
    if (count.kind === 'share') return `${showDecimal(Math.round(n * 10) / 10, language)}%`
    return showDecimal(n, language) + (count.kind === 'sum' && money ? ' đ' : '')
  }
  return (
    <span className={css.result} data-value={result.value}>
      {result.parts.length === 0 ? (
        <b>{show(result.value)}</b>
      ) : (
        result.parts.map((part, i) => (
          <Fragment key={part.label}>
            {i > 0 && ' · '}
            <b>{show(part.value)}</b> {part.label.toLowerCase()}
          </Fragment>
        ))
      )}
    </span>
  )
}
