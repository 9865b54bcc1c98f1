// People decide which reports belong to a disaster: they merge two, move a report, and undo either.
import { Button, Checkbox, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useApi, useAtProvince, useWrite } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { navigate } from '../../base/ui/router'
import { useKnownDisasters } from './queries'
import css from './reports.module.css'
import { type DisasterState, type Filing, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

type DialogProps = { disaster: DisasterState; close: () => void }

export function useFiling(id: string, done?: () => void) {
  const api = useApi(reportsCalls)
  return useWrite(['records'], (decision: Filing) => api.fileDisaster(id, decision), {
    onSuccess: (next) => {
      done?.()
      navigate(reportsPaths.report(next.id), { replace: true })
    },
  })
}

const useOthers = (own: string) => useKnownDisasters().filter(({ id }) => id !== own)

export function FilingCard({ disaster, writes }: { disaster: DisasterState; writes: boolean }) {
  const { t } = useWords(reportsTexts)
  const province = useAtProvince()
  const undo = useFiling(disaster.id)
  const [dialog, setDialog] = useState<'merge' | 'move' | null>(null)
  const possible = { merge: useOthers(disaster.id).length > 0, move: Boolean(disaster.parts) }
  const actions = (['merge', 'move'] as const).filter((action) => writes && possible[action])
  return (
    <>
      <ul className={css.card} data-card="filing" hidden={!disaster.filed && actions.length === 0}>
        {disaster.filed?.map(({ id, title, senders }) => (
          <li key={id}>
            {t('reports.storm.filed', { title })}
            <small>{province && senders.join(', ')}</small>
            {writes && (
              <button
                type="button"
                className={css.link}
                onClick={({ detail }) => detail < 2 && undo.mutate({ action: 'undo', others: [id] })}
              >
                {t('reports.storm.undo')}
              </button>
            )}
          </li>
        ))}
        {actions.map((action) => (
          <li key={action}>
            <button type="button" className={css.link} onClick={() => setDialog(action)}>
              {t(`reports.storm.${action}`)}
            </button>
          </li>
        ))}
      </ul>
      {undo.isError && <ProblemNote error={undo.error} />}
      {dialog === 'merge' && <MergeDialog disaster={disaster} close={() => setDialog(null)} />}
      {dialog === 'move' && <MoveDialog disaster={disaster} close={() => setDialog(null)} />}
    </>
  )
}

export function MergeDialog({ disaster, close }: DialogProps) {
  const { t, label } = useWords(reportsTexts)
  const file = useFiling(disaster.id, close)
  const [others, setOthers] = useState<string[]>([])
  const near = disaster.near ?? []
  const rest = useOthers(disaster.id).filter(({ id }) => !near.some((one) => one.id === id))
  return (
    <FormDialog
      title={t('reports.storm.merge')}
      size="lg"
      onClose={close}
      mutation={file}
      disabled={others.length === 0}
      submitLabel={t('reports.storm.mergeDo')}
      onSubmit={() => file.mutate({ action: 'merge', others })}
      actions={
        near.length > 0 && (
          <Button
            variant="default"
            disabled={others.length === 0}
            onClick={() => file.mutate({ action: 'separate', others })}
          >
            {t('reports.storm.separateDo')}
          </Button>
        )
      }
    >
      <Checkbox.Group
        label={t('reports.storm.mergeHint', { title: disaster.title })}
        value={others}
        onChange={setOthers}
      >
        <div className={css.choices}>
          {near.map(({ id, title, summary, senders }) => (
            <Checkbox key={id} value={id} label={title} description={dotted(label(summary), senders.join(', '))} />
          ))}
          {rest.map(({ id, title }) => (
            <Checkbox key={id} value={id} label={title} />
          ))}
        </div>
      </Checkbox.Group>
      {near.length > 1 && (
        <button type="button" className={css.link} onClick={() => setOthers(near.map(({ id }) => id))}>
          {t('reports.storm.allNear', { n: near.length })}
        </button>
      )}
    </FormDialog>
  )
}

function MoveDialog({ disaster: { id: own, parts }, close }: DialogProps) {
  const { t, label } = useWords(reportsTexts)
  const file = useFiling(own, close)
  const [commune, setCommune] = useState('')
  const [to, setTo] = useState('')
  const senders = (parts ?? []).map(({ code, name, summary }) => ({ value: code, label: `${name}: ${label(summary)}` }))
  const targets = useOthers(own).map(({ id, title }) => ({ value: id, label: title }))
  return (
    <FormDialog
      title={t('reports.storm.move')}
      onClose={close}
      mutation={file}
      disabled={commune === '' || to === ''}
      submitLabel={t('reports.storm.moveDo')}
      onSubmit={() => file.mutate({ action: 'move', commune, others: to === 'new' ? [] : [to] })}
    >
      <NativeSelect
        label={t('reports.storm.moveWhose')}
        data={['', ...senders]}
        value={commune}
        onChange={(event) => setCommune(event.currentTarget.value)}
        data-autofocus
      />
      <NativeSelect
        label={t('reports.storm.which')}
        data={['', ...targets, { value: 'new', label: t('reports.storm.another') }]}
        value={to}
        onChange={(event) => setTo(event.currentTarget.value)}
      />
    </FormDialog>
  )
}
