// Which machines can read restricted records. A province sees only the offices that have lost all marked machines.
import { Button, Group, Stack } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../base/api/calls'
import { useAtProvince } from '../../base/api/queries'
import { pick, useWords } from '../../base/i18n'
import { OpenPage } from '../../machine/machines/OpenPage'
import { Part } from '../../base/ui/Part'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Loaded } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { MarkedCodes } from './MarkedCodes'
import { Waiting } from './Waiting'
import { type Office, useMarking, markedIn, atProvince } from './queries'
import { restrictedTexts } from './texts'
import { useMarkForm } from './useMarkForm'

type Machine = Schemas['MarkingMachine']

export function MarkingPage() {
  const { t } = useWords(restrictedTexts)
  const marking = useMarking(10_000)
  const atServer = useAtProvince()
  return (
    <Part
      title={t(atServer ? 'restricted.regrant' : 'settings.restricted')}
      {...(!atServer && { hint: t('settings.restrictedHint') })}
    >
      <Loaded query={marking}>
        {({ offices, exposed, waiting }) => (
          <Stack>
            {offices.length === 0 && <Note tone="plain">{t('restricted.noOffice')}</Note>}
            {offices.map((office, i) => (
              <OfficeMarks key={office.name ?? i} office={office} />
            ))}
            {exposed > 0 && offices[0]?.encrypts === true && (
              <Note tone="wait" title={t('restricted.exposed', { count: exposed })}>
                {t('restricted.exposedHint')}
              </Note>
            )}
            <Waiting machines={waiting} />
          </Stack>
        )}
      </Loaded>
    </Part>
  )
}

function OfficeMarks({ office }: { office: Office }) {
  const { t, language } = useWords(restrictedTexts)
  const [chosen, choose] = useState<Machine | null>(null)
  const stateOf = ({ marked, all_keys }: Machine) => {
    if (!office.encrypts) return t('restricted.everything')
    return t(!marked ? 'restricted.unmarked' : all_keys ? 'restricted.marked' : 'restricted.someKeys')
  }
  const action = (machine: Machine) => {
    if (office.obstacle !== undefined) return machine.marked && <OpenPage machine={machine} />
    if (machine.marked && machine.self) return null
    const label = t(
      atProvince(office) ? 'restricted.confirm' : machine.marked ? 'restricted.unmark' : 'restricted.mark',
    )
    return (
      <Group justify="flex-end">
        <Button
          size="compact-sm"
          variant="default"
          aria-label={`${label} ${machine.name}`}
          onClick={() => choose(machine)}
        >
          {label}
        </Button>
      </Group>
    )
  }
  const columns: Column<Machine>[] = [
    {
      id: 'name',
      header: t('restricted.machine'),
      value: ({ name, self }) => (self ? t('restricted.thisMachine', { name }) : name),
    },
    { id: 'reads', header: t('restricted.reads'), value: stateOf },
    { id: 'actions', header: t('restricted.actions'), kind: 'actions', cell: action },
  ]
  return (
    <Stack>
      {atProvince(office) ? <h2>{office.name}</h2> : <Standing office={office} />}
      <Table label={t('settings.restricted')} columns={columns} rows={office.machines} rowKey={(m) => m.device} />
      {office.obstacle !== undefined && <Note tone="plain">{pick(office.obstacle, language)}</Note>}
      {chosen !== null && <MarkDialog office={office} machine={chosen} close={() => choose(null)} />}
    </Stack>
  )
}

/** Says first of all what would be lost, or read, as things stand. */
function Standing({ office }: { office: Office }) {
  const { t } = useWords(restrictedTexts)
  const marked = markedIn(office)
  const [first] = marked
  if (first === undefined) {
    return (
      <Note tone={office.encrypts ? 'bad' : 'wait'} title={t(office.encrypts ? 'restricted.lost' : 'restricted.off')}>
        {t(office.encrypts ? 'restricted.lostHint' : 'restricted.offHint')}
      </Note>
    )
  }
  return (
    <>
      {office.province && <Note tone="plain">{t('restricted.province')}</Note>}
      {!office.province && marked.length === 1 && (
        <Note tone="wait" title={t('restricted.alone', { name: first.name })}>
          {t('restricted.aloneHint')}
        </Note>
      )}
      {marked.some(({ all_keys }) => !all_keys) && <Note tone="wait">{t('restricted.keysDue')}</Note>}
    </>
  )
}

function MarkDialog({ office, machine, close }: { office: Office; machine: Machine; close: () => void }) {
  const { t } = useWords(restrictedTexts)
  const [givesCodes, setGivesCodes] = useState(false)
  const marked = atProvince(office) || !machine.marked
  const form = useMarkForm(office, machine.device, marked, (needsCodes) => (needsCodes ? setGivesCodes(true) : close()))
  if (givesCodes) return <MarkedCodes machine={machine} close={close} />
  const title = t(marked ? 'restricted.markTitle' : 'restricted.unmarkTitle', { name: machine.name })
  return <FormDialog title={title} onClose={close} {...form} />
}
