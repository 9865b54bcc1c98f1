// The days by which the centre wants a province's communes to have reached each phase.
import { NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import { FieldGrid, FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { Link, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { groups, isOpen, reached, type Group } from './progress'
import { useProgress } from './queries'
import css from './roadmap.module.css'
import { type PhaseTarget, type ProvinceProgress, type RoadmapProgress, roadmapCalls } from './calls'
import { roadmapTexts } from './texts'

export function TargetTable({
  page,
  province: { targets, split },
}: {
  page: RoadmapProgress
  province: ProvinceProgress
}) {
  const { t, label } = useWords(roadmapTexts)
  const name = ({ phase }: PhaseTarget) => {
    const known = page.phases[phase - 1]
    return dotted(String(phase), known !== undefined && label(known.label))
  }
  const columns: Column<PhaseTarget>[] = [
    { id: 'phase', header: t('roadmap.phaseField'), value: name },
    ...groups.map((group): Column<PhaseTarget> => ({
      id: group,
      header: t(`progress.${group}`),
      cell: (target) =>
        target[group] !== '' && (
          <>
            {showDate(target[group])}{' '}
            {split && isOpen(target, group, split) && target[group] < page.today && (
              <b className={css.waiting}>{t('progress.overdue')}</b>
            )}
          </>
        ),
      detail: (target) =>
        split &&
        target[group] !== '' &&
        t('progress.reached', { n: reached(split[group], target.phase), all: split[group].communes }),
    })),
  ]
  return <Table label={t('progress.targets')} columns={columns} rows={targets} rowKey={({ phase }) => String(phase)} />
}

/** At a province: the dates that the centre has sent, if any. */
export function ReceivedTargets() {
  const { t } = useWords(roadmapTexts)
  const { data } = useProgress()
  const own = data?.provinces[0]
  if (data === undefined || own === undefined || own.targets.length === 0) return null
  return (
    <Card flush title={t('progress.targets')} aside={<Link to={paths.setting('centre')}>{t('progress.seeSent')}</Link>}>
      <TargetTable page={data} province={own} />
    </Card>
  )
}

type DialogProps = { page: RoadmapProgress; chosen: string[]; close: () => void }

export function TargetDialog({ page, chosen, close }: DialogProps) {
  const { t, label } = useWords(roadmapTexts)
  const send = useWrite(['roadmap'], useApi(roadmapCalls).setPhaseTarget)
  const [provinces, setProvinces] = useState(chosen)
  const [phase, setPhase] = useState(1)
  const [edited, setEdited] = useState<Partial<Record<Group, string>>>({})
  const [tried, setTried] = useState(false)
  const current = page.provinces
    .filter(({ code }) => provinces.length === 0 || provinces.includes(code))
    .flatMap(({ targets }) => targets.filter((target) => target.phase === phase))
  // Until it is edited, a field has the date that the chosen provinces share, so that changing one keeps the other.
  const typed = (group: Group) => {
    const [first = '', ...differing] = new Set(current.map((target) => target[group]))
    return edited[group] ?? (first === '' || differing.length > 0 ? '' : showDate(first))
  }
  const day = (group: Group) => (typed(group).trim() === '' ? '' : readDay(typed(group), Date.parse(page.today)))
  const [hardest, others] = [day('region_iii'), day('others')]
  const empty = hardest === '' && others === ''
  const past = [hardest, others].some((date) => date !== null && date !== '' && date < page.today)
  const submit = () => {
    setTried(true)
    if (hardest !== null && others !== null)
      send.mutate({ provinces, phase, region_iii: hardest, others }, { onSuccess: close })
  }
  return (
    <FormDialog
      title={t('progress.setTarget')}
      onClose={close}
      mutation={send}
      onSubmit={submit}
      disabled={empty && current.length === 0}
      submitLabel={t(empty && current.length > 0 ? 'progress.withdraw' : 'progress.send')}
    >
      <NativeSelect
        data-autofocus
        label={t('roadmap.phaseField')}
        value={String(phase)}
        onChange={(event) => setPhase(Number(event.currentTarget.value))}
        data={page.phases.map((one, i) => ({ value: String(i + 1), label: `${i + 1} · ${label(one.label)}` }))}
      />
      <CommunePicker value={provinces} onChange={setProvinces} />
      <FieldGrid>
        {groups.map((group) => (
          <DateField
            key={group}
            label={t('progress.by', { group: t(`progress.${group}`) })}
            typed={typed(group)}
            onType={(text) => setEdited({ ...edited, [group]: text })}
            error={tried && day(group) === null && t('progress.notADay')}
          />
        ))}
      </FieldGrid>
      {current.length > 0 && !empty && <small>{t('progress.targetHint')}</small>}
      {past && <Note tone="wait">{t('progress.pastDay')}</Note>}
    </FormDialog>
  )
}
