// Imports an official system's list. A familiar one takes a drop and one click.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { navigate, paths } from '../../../base/ui/router'
import { FileChooser } from '../../imports/FileChooser'
import { ImportFrame } from '../../imports/ImportFrame'
import { DropZone } from '../../imports/ImportTabs'
import css from '../../imports/page.module.css'
import { todayPaths } from '../reception/today/paths'
import type { PortalImport } from './calls'
import { outcomeOf } from './choice'
import { officialField } from './entry'
import { ListDialog } from './ListDialogs'
import { ListPreview } from './ListPreview'
import { type Asking, dayAndMonth, type ListView } from './listView'
import { Systems } from './Systems'
import { portalTexts } from './texts'
import { useListImport } from './useListImport'

export function OfficialListPage({ schema }: { schema: Schema }) {
  const { t } = useWords(portalTexts)
  const steps = useListImport()
  const { shown, preview, save, pick } = steps
  const [asking, ask] = useState<Asking>()
  const collection = schema.collections.find(({ fields }) => fields.some(({ name }) => name === officialField))
  const view: ListView | undefined = shown &&
    collection && { schema, collection, plan: shown.plan, outcome: outcomeOf(shown.plan, steps.decisions), steps, ask }
  const chooser = <FileChooser pick={pick} first={view === undefined} disabled={save.isPending} />
  const actions = view && (
    <>
      {chooser}
      <MainStep view={view} />
    </>
  )
  return (
    <ImportFrame pick={pick} running={save.isPending} ifStopped={t('portal.ifLeft')}>
      <Page
        title={t('portal.list')}
        lead={view && <Lead view={view} />}
        back={view ? undefined : { to: todayPaths.heap('official'), label: t('portal.title') }}
        actions={actions}
        width="full"
      >
        {preview.isError && <ProblemNote error={preview.error} />}
        {save.isError && <ProblemNote error={save.error} />}
        {save.data !== undefined && <Result result={save.data} />}
        {view && save.isSuccess && <Systems schema={schema} lackingChannels />}
        {view === undefined && preview.isPending && <Reading />}
        {view === undefined && !preview.isPending && (
          <>
            <DropZone hint={t('portal.listHint')}>{chooser}</DropZone>
            <Systems schema={schema} />
          </>
        )}
        {view && <ListPreview view={view} />}
        {view && asking && <ListDialog view={view} asking={asking} />}
      </Page>
    </ImportFrame>
  )
}

function Lead({ view: { plan, ask } }: { view: ListView }) {
  const { t } = useWords(portalTexts)
  const { exported, system } = plan.reach
  const day = exported === '' ? t('portal.undated') : t('portal.exported', { day: dayAndMonth(exported) })
  return (
    <>
      {t('portal.rows', { n: plan.list.rows })} ·{' '}
      <button type="button" className={css.link} onClick={() => ask({ about: 'export' })}>
        {plan.reach.several_systems ? `${system.name}, ${day}` : day}
      </button>
    </>
  )
}

/** The button names only what it will do. A guessed column concerns every row, so it waits for that answer. */
function MainStep({ view: { plan, outcome, steps, collection } }: { view: ListView }) {
  const { t } = useWords(portalTexts)
  const { save, preview } = steps
  const { added, updated } = outcome
  const isSaved = save.isSuccess && save.data.stopped === undefined
  const busy = save.isPending || preview.isPending
  const waits = busy || plan.memory.guessed.length > 0
  const takes = added > 0 ? (updated > 0 ? 'take' : 'add') : updated > 0 ? 'update' : 'confirm'
  const act = () => (isSaved ? navigate(paths.list(collection.id)) : steps.apply())
  return (
    <Button
      autoFocus
      aria-disabled={waits}
      data-disabled={waits && !busy}
      onClick={({ detail }) => waits || detail > 1 || act()}
    >
      {t(`portal.${busy ? 'taking' : isSaved ? 'seeDossiers' : takes}`, { added, updated })}
    </Button>
  )
}

function Result({ result: { added, updated, followed = 0, stopped } }: { result: PortalImport }) {
  const { t, label } = useWords(portalTexts)
  return (
    <Note tone={stopped ? 'bad' : 'plain'} title={t('portal.taken', { added, updated: updated - followed })} alert>
      {followed > 0 && <p>{t('portal.followed', { n: followed })}</p>}
      {stopped && `${t('portal.stopped')} ${label(stopped)}`}
    </Note>
  )
}
