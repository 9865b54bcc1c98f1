// Sign-in slips, with which officers set the password that the office's PCs share. The main machine prints them.
import { Button, Checkbox, Group, Stack } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useNode, useWrite } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import type { OfficeOfficer } from '../../../base/api/types'
import { officeDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { OnPaper } from '../../../base/ui/Paper'
import { dotted } from '../../../base/format/text'
import { OpenPage } from '../../machines/OpenPage'
import css from './slips.module.css'
import { officersCalls } from '../staff/calls'
import { passwordsCalls } from './calls'
import { passwordsTexts } from './texts'

type Slip = Schemas['SignInSlip']
type Machine = Schemas['PasswordMachine']

export function useMakeSlips() {
  const api = useApi(passwordsCalls)
  return useWrite(['office'], (officers: string[]) => api.signInSlips(officers), { gcTime: 0 })
}

const isAtMain = (machines: Machine[]) => machines.some(({ here, main }) => here && main)

export const hasOrdinaryPC = (machines: Machine[]) => machines.some(({ main, marked }) => !main && !marked)

/** Says what to hand out instead, where slips won't let an officer start work at the main machine. */
function SlipsLimit() {
  const { t } = useWords(passwordsTexts)
  const machines = useSetting(passwordsCalls, 'sharedPasswords').data?.machines ?? []
  const main = machines.find((machine) => machine.main)
  if (main === undefined || (!main.marked && hasOrdinaryPC(machines))) return null
  const { name, marked } = main
  return (
    <Note tone="wait" title={t(`slips.notAtMain.${marked ? 'marked' : 'only'}`, { name })}>
      {t('slips.notAtMain.instead', { name })}
    </Note>
  )
}

/** Shows the way to the main machine's page, unless this is it. */
export function SlipsElsewhere({ machines }: { machines: Machine[] }) {
  const { t } = useWords(passwordsTexts)
  const main = machines.find((machine) => machine.main)
  if (isAtMain(machines)) return null
  if (main === undefined) return <p>{t('slips.noMain')}</p>
  return (
    <Group>
      <p>{t('slips.elsewhere', { name: main.name })}</p>
      <OpenPage machine={main} />
    </Group>
  )
}

type NoteProps = { officers: OfficeOfficer[]; open: boolean; setOpen: (open: boolean) => void }

/** Says how many officers have no shared password yet, and offers their slips. */
export function SlipsNote({ officers, open, setOpen }: NoteProps) {
  const { t } = useWords(passwordsTexts)
  const shared = useSetting(passwordsCalls, 'sharedPasswords').data
  if (shared?.shares !== true) return null
  const lacking = officers.filter(({ id, left }) => left === null && !shared.with_password.includes(id))
  return (
    <>
      {lacking.length > 0 && (
        <Note tone="plain" title={t('slips.lacking', { count: lacking.length })}>
          <SlipsElsewhere machines={shared.machines} />
          {isAtMain(shared.machines) && (
            <div>
              <Button variant="default" onClick={() => setOpen(true)}>
                {t('slips.open')}
              </Button>
            </div>
          )}
        </Note>
      )}
      <Dialog
        opened={open && isAtMain(shared.machines)}
        onClose={() => setOpen(false)}
        size="lg"
        title={t('slips.title')}
        closeOnClickOutside={false}
      >
        <SlipsForm officers={lacking} withSlip={shared.with_slip} onDone={() => setOpen(false)} />
      </Dialog>
    </>
  )
}

type FormProps = { officers: OfficeOfficer[]; withSlip: string[]; onDone: () => void }

/** A new slip ends the one that an officer may be holding, so she is ticked only if everybody has one. */
function SlipsForm({ officers, withSlip, onDone }: FormProps) {
  const { t } = useWords(passwordsTexts)
  const all = officers.map(({ id }) => id)
  const without = all.filter((id) => !withSlip.includes(id))
  const [chosen, choose] = useState(without.length > 0 ? without : all)
  const make = useMakeSlips()
  if (make.data !== undefined) return <MadeSlips slips={make.data} onDone={onDone} />
  return (
    <Form
      onSubmit={() => make.mutate(all.filter((id) => chosen.includes(id)))}
      mutation={make}
      disabled={chosen.length === 0}
      submitLabel={t('slips.make')}
      submitProps={{ 'data-autofocus': true }}
      onCancel={onDone}
    >
      <SlipsLimit />
      <Checkbox.Group label={t('slips.forWhom')} value={chosen} onChange={choose}>
        {officers.map(({ id, name, post }) => (
          <Checkbox
            key={id}
            value={id}
            label={[name, post].filter(Boolean).join(', ')}
            description={withSlip.includes(id) && t('slips.hasOne')}
            mt={6}
          />
        ))}
      </Checkbox.Group>
    </Form>
  )
}

export function MadeSlips({ slips, onDone }: { slips: Slip[]; onDone: () => void }) {
  const { t } = useWords(passwordsTexts)
  return (
    <Stack>
      <SlipsLimit />
      <p>{t('slips.onlyNow')}</p>
      <Group>
        <Button onClick={() => window.print()} autoFocus>
          {t('slips.print')}
        </Button>
        <Button variant="default" onClick={onDone}>
          {t('app.close')}
        </Button>
      </Group>
      <SlipList slips={slips} />
      <OnPaper upright>
        <SlipList slips={slips} />
      </OnPaper>
    </Stack>
  )
}

function SlipList({ slips }: { slips: Slip[] }) {
  const { t } = useWords(passwordsTexts)
  const office = useNode().data?.commune?.name
  const officers = useSetting(officersCalls, 'officeOfficers').data
  const postOf = (officer: string) => officers?.find(({ id }) => id === officer)?.post
  return (
    <div>
      {slips.map(({ officer, name, code, until_ms }) => (
        <section key={officer} className={css.slip} data-slip={officer}>
          <p>{dotted(t('app.name'), t('slips.title'), office)}</p>
          <p>
            <b>{name}</b> · {dotted(postOf(officer), t('slips.signInName', { name: officer }))}
          </p>
          <p className={css.code}>{code}</p>
          <p>{t('slips.how', { day: showDate(officeDay(until_ms)) })}</p>
        </section>
      ))}
    </div>
  )
}
