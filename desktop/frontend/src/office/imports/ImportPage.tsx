// A file on its way into a register: drop it, answer its questions, and import it.
import { Button } from '@mantine/core'
import { useApi } from '../../base/api/queries'
import type { Collection, CollectionProps } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { Meter } from '../../base/ui/Meter'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { saveFile } from '../../base/ui/saveFile'
import { FileChooser } from './FileChooser'
import { fileName } from '../../base/format/fileName'
import { dotted } from '../../base/format/text'
import { ImportPreview } from './ImportPreview'
import { DropZone } from './ImportTabs'
import { useImport, type Import } from './useImport'
import { ImportFrame } from './ImportFrame'
import { useWork } from '../../base/ui/useWork'
import { importsTexts } from './texts'

export function ImportPage({ schema, collection }: CollectionProps) {
  const { t, label, language } = useWords(importsTexts)
  const steps = useImport(collection.id)
  const { chosen, preview, look, work } = steps
  const rows = steps.made && t('sheets.rows', { n: showCount(steps.made.result.rows, language) })
  const title = t('sheets.title', { list: label(collection.label) })
  const actions = preview !== null && (
    <>
      <Chooser steps={steps} />
      <NextStep collection={collection} steps={steps} />
    </>
  )
  return (
    <ImportFrame pick={steps.pick} running={steps.saving} ifStopped={t('sheets.stoppedHint')}>
      <Page
        title={title}
        lead={dotted(rows, chosen?.file.name, preview?.encoding)}
        back={preview === null ? { to: paths.list(collection.id), label: label(collection.label) } : undefined}
        actions={actions}
        width="full"
      >
        {look.isError && <ProblemNote error={look.error} title={t('sheets.unreadable')} />}
        {preview === null && (look.isPending ? <Reading /> : <Start collection={collection} steps={steps} />)}
        {work.isError && <ProblemNote error={work.error} />}
        {work.isPending && (steps.saving || steps.made === undefined) && (
          <Meter progress={work.progress} stop={work.stop} />
        )}
        {work.data === null && !work.variables.dry && (
          <Note tone="wait" title={t('sheets.stopped')} alert>
            {t('sheets.stoppedHint')}
          </Note>
        )}
        {steps.saved && <Note tone="plain" title={t('sheets.done')} alert />}
        {preview !== null && chosen !== undefined && (
          <ImportPreview {...{ schema, collection, steps, preview }} choices={chosen.choices} />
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
      {steps.unfinished.map((file) => (
        <Note key={file.name} tone="wait" title={t('sheets.unfinished', { name: file.name })}>
          <p>
            {t('sheets.unfinishedHint')}{' '}
            <Button variant="default" size="compact-sm" onClick={() => steps.forget(file)}>
              {t('sheets.forget')}
            </Button>
          </p>
        </Note>
      ))}
      {template.isError && <ProblemNote error={template.error} />}
      <DropZone hint={t('sheets.kinds')}>
        <Chooser steps={steps} />
        <Button variant="default" onClick={() => template.mutate(label(collection.label))}>
          {t('sheets.template')}
        </Button>
      </DropZone>
    </>
  )
}

function Chooser({ steps: { pick, preview, saving } }: { steps: Import }) {
  return <FileChooser pick={pick} first={preview === null} disabled={saving} />
}

/** One button leads through all steps, and keeps the focus. A double click takes just one step. */
function NextStep({ collection, steps }: { collection: Collection; steps: Import }) {
  const { work, look, resumes, run, acceptance } = steps
  const { t, language } = useWords(importsTexts)
  const next = (): [text: string, act: () => void, unaccepted?: boolean] => {
    const report = work.data?.result
    const saves = work.variables === undefined ? resumes : !work.variables.dry
    if (report === undefined) return [t(saves ? 'sheets.goOn' : 'sheets.try'), () => run(!saves)]
    const count = report.created + report.changed
    if (saves || count === 0) return [t('sheets.open'), () => navigate(paths.list(collection.id))]
    const [added, updated] = [report.created, report.changed].map((n) => showCount(n, language))
    const takes = report.changed === 0 ? 'add' : report.created === 0 ? 'update' : 'take'
    return [t(`sheets.${takes}`, { added, updated }), () => run(false), acceptance.waits]
  }
  const [text, act, unaccepted = false] = next()
  const busy = work.isPending || look.isPending
  const waits = busy || look.isError || unaccepted
  return (
    <Button
      autoFocus
      aria-disabled={waits}
      data-disabled={waits}
      onClick={({ detail }) => !waits && detail < 2 && act()}
    >
      {busy ? t(steps.saving ? 'record.saving' : 'sheets.reading') : text}
    </Button>
  )
}
