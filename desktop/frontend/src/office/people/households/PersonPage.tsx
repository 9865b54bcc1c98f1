// A person: how they are reached, and all that they have here.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useNode } from '../../../base/api/queries'
import { focusStep } from '../../../feature/record/useRowStep'
import type { Schema, Task } from '../../../base/api/types'
import { navigate, paths } from '../../../base/ui/router'
import { useShortcuts } from '../../../base/ui/shortcuts'
import { Decisions } from '../duplicates/Decisions'
import { MergeWith } from '../duplicates/MergeWith'
import { useDuplicateRights } from '../duplicates/queries'
import { showDate } from '../../../base/format/time'
import { PersonsHousehold } from '../residents/HouseholdPanel'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { receives } from '../../dossiers/reception/state'
import { ExportTasks } from '../../exports/ExportTasks'
import { useUsualWork, workOf, WorkTable } from '../../../feature/record/WorkTable'
import { DialogSubject } from '../../../base/ui/Dialog'
import { Card, Page } from '../../../base/ui/Page'
import { dotted } from '../../../base/format/text'
import { SharedNumber } from './SharedNumber'
import { usePersonOf } from '../../dossiers/reception/usePersonOf'
import { receptionPaths } from '../../dossiers/reception/paths'
import { duplicatesTexts } from '../duplicates/texts'
import { privacyFirstTexts } from '../../../privacy/texts.first'
import { householdsTexts } from './texts'

const CitizenRequest = lazyComponent(() => import('../../../privacy/CitizenRequest'), 'CitizenRequest', {
  quiet: true,
})

/** The address names one of the person's records, and so nothing of theirs. */
export function PersonPage({ schema, collection, id }: { schema: Schema; collection: string; id: string }) {
  const { t } = useWords(duplicatesTexts, householdsTexts, privacyFirstTexts)
  const person = usePersonOf(collection, id)
  const node = useNode().data
  const usualWork = useUsualWork()
  const [asked, setAsked] = useState(false)
  const [merging, setMerging] = useState(false)
  const { decides } = useDuplicateRights()
  const receiving = schema.collections.find(receives)
  const receive = () => receiving !== undefined && navigate(receptionPaths.receiveFor(receiving.id, collection, id))
  useShortcuts({ ArrowDown: () => focusStep(1), ArrowUp: () => focusStep(-1) })
  useShortcuts(asked ? {} : { Escape: () => navigate(paths.home), n: receive })
  const data = person.data
  if (data === undefined)
    return (
      <Page title={t('person.page')} query={person}>
        {() => null}
      </Page>
    )
  const facts = [
    data.born === '' ? '' : t('person.born', { born: showDate(data.born) }),
    data.phone,
    data.number,
    data.address,
    data.commune,
    data.email,
  ]
  // The node answers no request from a restricted record, so another of her records stands in for it.
  const isRestricted = data.tasks.some((task) => task.id === id && task.secret === true)
  const requested = isRestricted ? data.tasks.find(({ secret }) => secret !== true) : { collection, id }
  const done = (task: Task) => task.due?.done === true
  const work = (part: 'open' | 'done', tasks: Task[]) => (
    <Card flush title={t(`person.${part}`)}>
      <WorkTable
        ofOne
        ownKeys
        steady={part}
        schema={schema}
        label={t(`person.${part}`)}
        rows={workOf(
          schema,
          tasks.map((task) => ({ task })),
          usualWork,
        )}
        empty={t('person.nothing')}
      />
    </Card>
  )
  return (
    <DialogSubject value={data.name}>
      <Page
        title={data.name}
        tabTitle={t('person.page')}
        lead={dotted(...facts)}
        actions={
          <>
            <ExportTasks title={t('sheets.ofPerson')} read={() => ({ items: data.tasks, cut: false })} />
            {node !== undefined && node.role !== 'province' && requested !== undefined && (
              <Button variant="default" onClick={() => setAsked(true)}>
                {t('privacy.request')}
              </Button>
            )}
            {decides && (
              <Button variant="default" onClick={() => setMerging(true)}>
                {t('duplicates.mergeWith')}
              </Button>
            )}
            {receiving !== undefined && node?.read_only === false && (
              <Button onClick={receive} aria-keyshortcuts="n">
                {t('reception.title')}
              </Button>
            )}
          </>
        }
      >
        {asked && requested && (
          <CitizenRequest
            collection={requested.collection}
            id={requested.id}
            name={data.name}
            close={() => setAsked(false)}
          />
        )}
        <SharedNumber name={data.name} number={data.number} />
        {work(
          'open',
          data.tasks.filter((task) => !done(task)),
        )}
        {data.tasks.some(done) && work('done', data.tasks.filter(done))}
        <PersonsHousehold collection={collection} id={id} number={data.number} />
        <Decisions of={`${collection}/${id}`} />
        {merging && <MergeWith of={`${collection}/${id}`} onClose={() => setMerging(false)} />}
      </Page>
    </DialogSubject>
  )
}
