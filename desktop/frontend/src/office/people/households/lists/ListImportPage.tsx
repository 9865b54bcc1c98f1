// A list on its way into the households' registers: drop it, name it, see what it would change, import.
import { Button, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { useId, useState } from 'react'
import { useRights } from '../../../../base/api/queries'
import type { Schema } from '../../../../base/api/types'
import { Link } from '../../../../base/ui/router'
import { showCount } from '../../../../base/format/number'
import { readDay, showDate, showMoment } from '../../../../base/format/time'
import { useWords } from '../../../../base/i18n'
import { useNow } from '../../../../base/api/useNow'
import { FileChooser } from '../../../imports/FileChooser'
import { Meter } from '../../../../base/ui/Meter'
import { ImportRows, useLayoutQuestions } from '../../../imports/ImportRows'
import { DropZone, HowItIsRead } from '../../../imports/ImportTabs'
import { ImportFrame } from '../../../imports/ImportFrame'
import { DateField } from '../../../../base/ui/DateField'
import { Form } from '../../../../base/ui/Form'
import { Note } from '../../../../base/ui/Note'
import { InHeading, Page } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Reading } from '../../../../base/ui/Reading'
import { useSeesResidents } from '../rights'
import { ListColumns, ListWords } from './ListColumns'
import { ListLines } from './ListLines'
import { capital } from '../../../../base/format/text'
import { FileNotes } from '../../../imports/FileNotes'
import css from './lists.module.css'
import { useListImport, type ListImport } from './useListImport'
import { FileLayout } from '../../../imports/FileLayout'
import { withoutQuestions } from '../../../imports/useAcceptance'
import type { ListPreview } from './calls'
import { benefitsPaths } from '../../benefits/paths'
import { importsTexts } from '../../../imports/texts'
import { benefitsFirstTexts } from '../../benefits/texts.first'
import { householdListsTexts } from './texts'

export function ListImportPage({ schema }: { schema: Schema }) {
  const { t } = useWords(benefitsFirstTexts, householdListsTexts)
  const { may, known } = useRights()
  const seesResidents = useSeesResidents()
  if (seesResidents && may('write')) return <Steps schema={schema} />
  return (
    <Page title={t('lists.title')} back={{ to: benefitsPaths.households, label: t('benefits.menu') }}>
      {known ? <Note tone="plain">{t('lists.noRight')}</Note> : <Reading />}
    </Page>
  )
}

function Steps({ schema }: { schema: Schema }) {
  const { t } = useWords(importsTexts, benefitsFirstTexts, householdListsTexts)
  const steps = useListImport()
  const { file, preview, work, error } = steps
  const imported = work.data ?? null
  const chooser = <FileChooser pick={steps.pick} first={preview === undefined} disabled={work.isPending} />
  return (
    <ImportFrame pick={steps.pick} running={work.isPending} ifStopped={t('lists.stoppedHint')}>
      <Page
        title={t('lists.title')}
        lead={file?.name ?? t('lists.lead')}
        back={{ to: benefitsPaths.households, label: t('benefits.menu') }}
        actions={preview !== undefined && chooser}
      >
        {error !== null && <ProblemNote error={error} title={t('sheets.unreadable')} />}
        {preview === undefined && steps.reading && <Reading />}
        {preview === undefined && !steps.reading && <DropZone hint={t('lists.kindsHint')}>{chooser}</DropZone>}
        {imported !== null && <Imported preview={imported} />}
        {imported === null && preview !== undefined && (
          <div className={css.stack} aria-busy={steps.reading}>
            <AboutList key={file?.id} preview={preview} steps={steps} />
            <fieldset className={css.stack} disabled={work.isPending}>
              <Preview schema={schema} preview={preview} steps={steps} />
            </fieldset>
          </div>
        )}
      </Page>
    </ImportFrame>
  )
}

function Preview({ schema, preview, steps }: { schema: Schema; preview: ListPreview; steps: ListImport }) {
  const { t, label } = useWords(importsTexts, householdListsTexts)
  const words = preview.words.filter(({ answer }) => answer === '').length
  const doubts = useLayoutQuestions(preview.layout, steps.acceptance)
  const unread = preview.columns.filter(({ role, samples }) => role === '' && samples.length > 0)
  // Rows that agree with the registers show that the columns are read as before.
  const isKnown = preview.counts.unchanged > 0 && doubts.length === 0 && preview.problem === undefined
  const content = (
    <>
      {doubts.length > 0 && <ImportRows label={t('importing.questions')} rows={doubts} />}
      <ListWords schema={schema} preview={preview} steps={steps} />
    </>
  )
  const notes = (
    <>
      {preview.problem !== undefined && <Note tone={words > 0 ? 'wait' : 'bad'}>{label(preview.problem)}</Note>}
      {withoutQuestions(preview.notes, preview.layout).map((note) => (
        <Note key={note.vi} tone="wait">
          {capital(label(note))}
        </Note>
      ))}
    </>
  )
  return (
    <>
      <ListLines preview={preview} steps={steps} asked={{ open: words + doubts.length, content }} notes={notes} />
      <HowItIsRead known={isKnown} unread={unread}>
        <FileNotes notes={preview.account} />
        <ListColumns preview={preview} steps={steps} />
        <ListWords known schema={schema} preview={preview} steps={steps} />
        <FileLayout
          layout={preview.layout}
          choices={steps.choices.sheets}
          choose={(sheets, otherColumns) => steps.choose(otherColumns ? { sheets, take: [] } : { sheets })}
        />
      </HowItIsRead>
    </>
  )
}

function Imported({ preview }: { preview: ListPreview }) {
  const { t } = useWords(householdListsTexts)
  return (
    <div className={css.stack}>
      <Note tone="plain" title={t('lists.done')} alert>
        <div>
          <Button component={Link} to={benefitsPaths.households} autoFocus>
            {t('lists.open')}
          </Button>
        </div>
      </Note>
      <ListLines preview={preview} />
    </div>
  )
}

const kinds = ['residents', 'poverty', 'payments'] as const
const yearsOffered = 8

/** What the list is, whose it is and of when, with the button that imports it. */
function AboutList({ preview, steps }: { preview: ListPreview; steps: ListImport }) {
  const { t, language } = useWords(importsTexts, householdListsTexts)
  const now = useNow() ?? 0
  const { choices, choose, work } = steps
  const [source, setSource] = useState(preview.source)
  const [typed, setTyped] = useState(showDate(choices.date ?? preview.date))
  const [tried, setTried] = useState(false)
  const today = readDay(showMoment(now).slice(0, 'dd/mm/yyyy'.length), now) ?? ''
  const pastDay = (text: string) => {
    const day = readDay(text, now)
    return day !== null && day >= '2000' && day <= today ? day : null
  }
  const date = pastDay(typed)
  // The date decides who is gone, and whether a newer list exists, so it needs a new preview.
  const type = (text: string) => {
    setTyped(text)
    const day = /\d{4}$/.test(text) ? pastDay(text) : null
    if (day !== null && day !== choices.date) choose({ date: day })
  }
  const submit = () => {
    setTried(true)
    if (date === null || source.trim() === '') return
    if (date === (choices.date ?? preview.date)) work.mutate({ preview, source, date })
    else choose({ date })
  }
  const years = Array.from({ length: yearsOffered }, (_, i) => String(Number(today.slice(0, 4)) - i))
  const formId = useId()
  const waits = preview.saves === 0 || steps.reading || steps.acceptance.waits
  const finished = preview.saves === 0 && preview.problem === undefined
  return (
    <Form onSubmit={submit} mutation={work} enterSubmits={false} id={formId} disabled={waits} submitLabel={null}>
      <fieldset className={css.fields} disabled={work.isPending}>
        <NativeSelect
          label={t('lists.kind')}
          data={kinds.map((value) => ({ value, label: t(`lists.kinds.${value}`) }))}
          value={choices.kind ?? preview.kind}
          onChange={(event) => choose({ kind: kinds[event.currentTarget.selectedIndex] ?? 'residents', take: [] })}
        />
        {preview.kind === 'poverty' && (
          <NativeSelect
            label={t('lists.year')}
            data={[...new Set([...years, String(preview.year)])]}
            value={choices.year ?? preview.year}
            onChange={(event) => choose({ year: Number(event.currentTarget.value) })}
          />
        )}
        <TextInput
          label={t('lists.source')}
          placeholder={t('lists.sourceHint')}
          maxLength={200}
          autoFocus
          value={source}
          error={tried && source.trim() === '' && t('lists.noSource')}
          onChange={(event) => setSource(event.currentTarget.value)}
        />
        <DateField
          label={t('lists.date')}
          typed={typed}
          onType={type}
          error={(tried || /\d{4}$/.test(typed)) && date === null && t('lists.noDate')}
        />
      </fieldset>
      {preview.kind === 'residents' && preview.columns.some(({ role }) => role === 'ethnicity') && (
        <Checkbox
          label={t('lists.ethnicity')}
          description={t('lists.ethnicityHint')}
          disabled={work.isPending}
          checked={choices.ethnicity === true}
          onChange={(event) => choose({ ethnicity: event.currentTarget.checked })}
        />
      )}
      {work.isPending ? (
        <Meter progress={work.progress} stop={work.stop} />
      ) : (
        <span className={css.quiet} role="status">
          {steps.reading
            ? t('sheets.reading')
            : finished
              ? t('lists.already')
              : preview.problem === undefined &&
                t(`lists.size.${preview.kind}`, {
                  households: showCount(preview.counts.households, language),
                  people: showCount(preview.counts.people, language),
                })}
        </span>
      )}
      <InHeading>
        <Button
          type="submit"
          form={formId}
          disabled={waits}
          aria-disabled={work.isPending}
          onClick={(event) => event.detail > 1 && event.preventDefault()}
        >
          {t(work.isPending ? 'lists.importing' : work.data === null ? 'sheets.goOn' : 'lists.import')}
        </Button>
      </InHeading>
      {work.data === null && (
        <Note tone="wait" title={t('sheets.stopped')} alert>
          {t('lists.stoppedHint')}
        </Note>
      )}
      {preview.date !== '' && !finished && work.isIdle && (
        <p className={css.quiet}>{t('lists.before', { date: showDate(preview.date) })}</p>
      )}
    </Form>
  )
}
