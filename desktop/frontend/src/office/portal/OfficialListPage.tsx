// Compares the portal's exported list with the dossiers here. A difference is taken over only if an officer says so.
import { Button, FileButton } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../base/api/queries'
import { asProblem } from '../../base/api/problem'
import type { Comparison, ListLine, Schema } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote, problemSentence } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { dotted } from '../../base/format/text'
import { proposed, toTake } from './choice'
import { ListLines } from './ListLines'
import css from './portal.module.css'
import { StatusSelect } from './Words'
import { useMeanWord } from './words'
import { type Taken, portalCalls } from './calls'
import { todayPaths } from '../reception/today/routes'
import { portalTexts } from './texts'

/** As many as the node takes at once. */
const atOnce = 100

export function OfficialListPage({ schema }: { schema: Schema }) {
  const { t, label } = useWords(portalTexts)
  const api = useApi(portalCalls)
  const cache = useQueryClient()
  const notice = useNotice()
  const [file, setFile] = useState<File | null>(null)
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set())
  const compare = useMutation({
    mutationFn: (list: File) => api.compareList(list),
    onSuccess: ({ lines }) => setChosen(proposed(lines)),
  })
  const read = (list: File | null) => {
    if (list === null) return
    setFile(list)
    compare.mutate(list)
  }
  const take = useMutation({
    mutationFn: async (lines: ListLine[]) => {
      const records = toTake(lines, chosen)
      const all: Taken = { saved: 0, refused: [] }
      for (let from = 0; from < records.length && all.stopped === undefined; from += atOnce) {
        const { saved, refused, stopped } = await api
          .takeFromList(records.slice(from, from + atOnce))
          .catch((error: unknown) => {
            if (all.saved === 0) throw error
            const said = problemSentence(asProblem(error), t)
            return { saved: 0, refused: [], stopped: { vi: said, en: said } }
          })
        all.saved += saved
        all.refused.push(...refused)
        if (stopped !== undefined) all.stopped = stopped
      }
      return all
    },
    onSuccess: ({ saved, stopped }) => stopped === undefined && notice(t('portal.taken', { count: saved })),
    onSettled: () => {
      void cache.invalidateQueries()
      read(file)
    },
  })
  const { data } = compare
  const count = data === undefined ? 0 : toTake(data.lines, chosen).length
  return (
    <Page
      title={t('portal.list')}
      lead={t('portal.listHint')}
      back={{ to: todayPaths.heap('official'), label: t('portal.title') }}
    >
      <div className={css.buttons}>
        <FileButton
          onChange={read}
          accept=".xlsx,.xls,.csv,.txt,.htm,.html"
          inputProps={{ 'aria-label': t('portal.choose') }}
        >
          {(props) => (
            <Button {...props} size="sm" variant={data === undefined ? 'filled' : 'default'}>
              {t('portal.choose')}
            </Button>
          )}
        </FileButton>
        {file !== null && <span>{file.name}</span>}
      </div>
      {compare.isError && <ProblemNote error={compare.error} />}
      {compare.isPending && data === undefined && <Reading />}
      {take.isError && <ProblemNote error={take.error} title={t('problem.notSaved')} />}
      {take.data?.stopped !== undefined && (
        <Note tone="bad" title={t('portal.stopped', { count: take.data.saved })} alert>
          {label(take.data.stopped)}
        </Note>
      )}
      {take.data !== undefined && take.data.refused.length > 0 && (
        <Note tone="bad" title={t('portal.refused')}>
          <Refused refused={take.data.refused} />
        </Note>
      )}
      {data !== undefined && (
        <>
          <p role="status">
            {data.total === 0
              ? t('portal.nothing', { same: data.same, rows: data.rows })
              : t('portal.rows', { rows: data.rows, same: data.same, total: data.total })}
          </p>
          <Unknown schema={schema} words={data.words} again={() => read(file)} />
          {data.lines.length > 0 && (
            <>
              <ListLines schema={schema} lines={data.lines} chosen={chosen} choose={setChosen} />
              {data.lines.length < data.total && <p>{t('portal.first', { shown: data.lines.length })}</p>}
              <div className={css.take}>
                <Button
                  size="sm"
                  disabled={count === 0 || take.isPending || compare.isPending}
                  onClick={() => take.mutate(data.lines)}
                >
                  {take.isPending ? t('portal.taking') : t('portal.take', { count })}
                </Button>
              </div>
            </>
          )}
          <Rest data={data} />
        </>
      )}
    </Page>
  )
}

function Refused({ refused }: { refused: Taken['refused'] }) {
  const { label } = useWords()
  return (
    <ul>
      {refused.map(({ id, reason }) => (
        <li key={id}>{label(reason)}</li>
      ))}
    </ul>
  )
}

/** Words for a status that nobody has explained yet; who manages the office does it here. */
function Unknown({ schema, words, again }: { schema: Schema; words: Comparison['words']; again: () => void }) {
  const { t } = useWords(portalTexts)
  const { may } = useRights()
  const mean = useMeanWord(again)
  return words
    .filter(({ status }) => status === '')
    .map(({ text, rows }) => (
      <Note key={text} tone="wait" title={t('portal.meaning', { word: text, rows })}>
        {may('manage') ? (
          <StatusSelect schema={schema} word={text} value={null} onChange={(status) => mean.mutate({ text, status })} />
        ) : (
          t('portal.askManager')
        )}
        {mean.isError && <ProblemNote error={mean.error} />}
      </Note>
    ))
}

function Rest({ data }: { data: Comparison }) {
  const { t, label } = useWords(portalTexts)
  return (
    <>
      {data.absent > 0 && (
        <details>
          <summary>{t('portal.absent', { count: data.absent })}</summary>
          <ul>
            {data.missing.map(({ row, code, who, about }) => (
              <li key={row}>{dotted(code, who, about)}</li>
            ))}
          </ul>
        </details>
      )}
      {data.faults.length > 0 && (
        <details>
          <summary>{t('portal.unread', { count: data.faults.length })}</summary>
          <ul>
            {data.faults.map(({ row, column, reason }, i) => (
              <li key={i}>{`${t('portal.row')} ${row}, ${column}: ${label(reason)}`}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  )
}
