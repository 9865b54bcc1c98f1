// A file on its way into a register: drop it, look at its columns, try, import.
import { Button } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import type { Collection, CollectionProps } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { saveFile } from '../../base/ui/saveFile'
import { Columns, OpenQuestions } from './Columns'
import { FileChooser } from './FileChooser'
import { FileLayout } from './FileLayout'
import { fileName } from '../../base/format/fileName'
import { dotted } from '../../base/format/text'
import { Outcome } from './Outcome'
import { SimilarRows, undecided } from './SimilarRows'
import css from './sheets.module.css'
import { useImport, type Import } from './useImport'
import { ImportFrame } from './ImportFrame'
import { useWork } from '../../base/ui/useWork'
import { importsTexts } from './texts'

export function ImportPage({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(importsTexts)
  const steps = useImport(collection.id)
  const { chosen, preview, look, work } = steps
  const saved = work.data?.result !== undefined && work.variables?.dry === false
  const title = t('sheets.title', { list: label(collection.label) })
  const actions = preview !== null && (
    <>
      <Chooser steps={steps} />
      <NextStep collection={collection} steps={steps} />
    </>
  )
  return (
    <ImportFrame pick={steps.pick} running={work.isPending && !work.variables.dry} ifStopped={t('sheets.stoppedHint')}>
      <Page
        title={title}
        lead={dotted(chosen?.file.name, preview?.encoding)}
        back={{ to: paths.list(collection.id), label: label(collection.label) }}
        actions={actions}
        width="full"
      >
        {look.isError && <ProblemNote error={look.error} title={t('sheets.unreadable')} />}
        {preview === null && (look.isPending ? <Reading /> : <Start collection={collection} steps={steps} />)}
        <FileLayout
          oneSheet
          layout={saved ? undefined : steps.layout}
          choices={chosen?.choices.sheets}
          choose={(sheets, otherColumns) => steps.choose(otherColumns ? { sheets } : { ...chosen?.choices, sheets })}
          acceptance={steps.acceptance}
          disabled={work.isPending}
        />
        {steps.pairs !== undefined && (
          <SimilarRows
            collection={collection}
            pairs={steps.pairs}
            decisions={steps.decisions}
            decide={steps.decide}
            disabled={work.isPending}
          />
        )}
        {preview !== null && chosen !== undefined && (
          <div className={css.sides}>
            <Columns
              schema={schema}
              collection={collection}
              preview={preview}
              choices={chosen.choices}
              choose={steps.choose}
              disabled={work.isPending}
            />
            <Outcome
              work={work}
              overwrite={steps.overwrite}
              unaccepted={!saved && steps.acceptance.waits}
              notes={preview.notes}
              questions={<OpenQuestions columns={preview.columns} choices={chosen.choices} />}
            />
          </div>
        )}
      </Page>
    </ImportFrame>
  )
}

function Start({ collection, steps }: { collection: Collection; steps: Import }) {
  const { t, label } = useWords(importsTexts)
  const api = useApi()
  const template = useWork(async (title: string, watch) => {
    const columns = collection.fields
      .filter(({ name, required }) => required || collection.columns.includes(name))
      .map((field) => ({ heading: label(field.label) }))
    saveFile((await api.exportTable({ title, format: 'xlsx', columns, rows: [] }, watch)).file, fileName(title, 'xlsx'))
  })
  return (
    <>
      {steps.unfinished !== null && (
        <Note tone="wait" title={t('sheets.unfinished', { name: steps.unfinished.name })}>
          <p>
            {t('sheets.unfinishedHint')}{' '}
            <Button variant="default" size="compact-sm" onClick={steps.forget}>
              {t('sheets.forget')}
            </Button>
          </p>
        </Note>
      )}
      {template.isError && <ProblemNote error={template.error} />}
      <div className={css.drop}>
        <strong>{t('sheets.drop')}</strong>
        <p>{t('sheets.kinds')}</p>
        <span className={css.buttons}>
          <Chooser steps={steps} />
          <Button variant="default" onClick={() => template.mutate(label(collection.label))}>
            {t('sheets.template')}
          </Button>
        </span>
      </div>
    </>
  )
}

function Chooser({ steps: { pick, preview, work } }: { steps: Import }) {
  return <FileChooser pick={pick} first={preview === null} disabled={work.isPending} />
}

/** One button leads through all steps, and keeps the focus. A double click takes just one step. */
function NextStep({ collection, steps }: { collection: Collection; steps: Import }) {
  const { work, look, resumes, run, acceptance } = steps
  const { t, language } = useWords(importsTexts)
  const next = (): [text: string, act: () => void, unaccepted?: boolean] => {
    const report = work.data?.result
    const saves = work.variables === undefined ? resumes : !work.variables.dry
    if (report === undefined) return [t(saves ? 'sheets.goOn' : 'sheets.try'), () => run(!saves)]
    if (undecided(report.similar)) return [t('similar.decide'), () => undefined, true]
    const count = report.created + report.changed
    if (saves || count === 0) return [t('sheets.open'), () => navigate(paths.list(collection.id))]
    return [t('sheets.take', { n: showCount(count, language) }), () => run(false), acceptance.waits]
  }
  const [text, act, unaccepted = false] = next()
  const waits = work.isPending || look.isError || unaccepted
  return (
    <Button
      autoFocus
      aria-disabled={waits}
      data-disabled={waits}
      onClick={({ detail }) => !waits && detail < 2 && act()}
    >
      {work.isPending ? t('sheets.reading') : text}
    </Button>
  )
}
