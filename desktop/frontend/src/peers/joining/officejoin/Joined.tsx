// A machine has joined: how somebody signs in there.
import { Button, Select } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import dialog from '../../../base/ui/dialog.module.css'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from '../../../base/ui/settings.module.css'
import { officersCalls } from '../../../machine/accounts/staff/calls'
import { useIsLeader } from '../../../machine/accounts/staff/useRoles'
import { restrictedCalls } from '../../../privacy/restricted/calls'
import { restrictedTexts } from '../../../privacy/restricted/texts'
import type { Invitation } from './calls'
import { officeJoinTexts } from './texts'

type JoinedProps = { invitation: Invitation; onDone: () => void }

export function Joined({ invitation, byStick, onDone }: JoinedProps & { byStick: boolean }) {
  const { t } = useWords(officeJoinTexts, restrictedTexts)
  const { machine, device, shared, slip } = invitation
  // The key has the device, because an answer from before it joined may no longer be true.
  const marking = useQuery({ queryKey: ['restricted', device], queryFn: useApi(restrictedCalls).marking })
  const marked = marking.data?.offices[0]?.machines.some((one) => one.device === device && one.marked) === true
  return (
    <div className={dialog.words} data-invitation="joined">
      <p role="status">{t(byStick ? 'addMachine.joinedStick' : 'addMachine.joined', { name: machine })}</p>
      {marked && (
        <Note tone="wait" alert title={t('slips.marked.title', { name: machine })}>
          {t('slips.marked.next')}
        </Note>
      )}
      {!marking.isFetched ? null : shared === true && !marked ? (
        <>
          <p>{slip === undefined ? t('addMachine.signInShared') : t('addMachine.slip', { name: slip.officer })}</p>
          {slip !== undefined && (
            <p className={css.code} data-code>
              {slip.code}
            </p>
          )}
          <div className={dialog.buttons}>
            <Button onClick={onDone}>{t('addMachine.done')}</Button>
          </div>
        </>
      ) : (
        <SignInCode invitation={invitation} onDone={onDone} forLeader={marked} />
      )}
    </div>
  )
}

/** Without shared passwords, whoever works at the new machine signs in there by a code that needs no line. */
function SignInCode({ invitation, onDone, forLeader }: JoinedProps & { forLeader: boolean }) {
  const { t } = useWords(officeJoinTexts)
  const api = useApi(officersCalls)
  const officers = useQuery({ queryKey: ['office', 'officers'], queryFn: api.officeOfficers })
  const here = (officers.data ?? []).filter(({ left }) => left === null)
  const [picked, setPicked] = useState<string | null>(null)
  const isLeader = useIsLeader()
  const leader = here.find((one) => forLeader && isLeader(one))
  const officer = picked ?? leader?.id ?? here[0]?.id ?? null
  const code = useMutation({ mutationFn: (id: string) => api.officerCode(id, invitation.device) })
  const repick = (id: string | null) => {
    setPicked(id)
    code.reset()
  }
  return (
    <>
      {code.isError && <ProblemNote error={code.error} />}
      <Select
        label={t('addMachine.who')}
        data={here.map(({ id, name }) => ({ value: id, label: name }))}
        value={officer}
        onChange={repick}
        allowDeselect={false}
        autoFocus={forLeader}
      />
      {code.data !== undefined && (
        <>
          <p className={css.code} data-code>
            {code.data.code}
          </p>
          <p>{t('addMachine.codeHow', { machine: invitation.machine, until: showMoment(code.data.until_ms) })}</p>
        </>
      )}
      <div className={dialog.buttons}>
        {code.data === undefined && (
          <Button
            onClick={() => officer !== null && code.mutate(officer)}
            disabled={officer === null || code.isPending}
          >
            {t('addMachine.code')}
          </Button>
        )}
        <Button variant={code.data === undefined ? 'default' : 'filled'} onClick={onDone}>
          {t('addMachine.done')}
        </Button>
      </div>
    </>
  )
}
