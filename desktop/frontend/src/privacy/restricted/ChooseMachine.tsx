// An office chooses its machine for complaints before it adds its second one.
import { Radio } from '@mantine/core'
import { useState } from 'react'
import type { Schemas } from '../../base/api/calls'
import { useApi, useSignedIn, useWrite } from '../../base/api/queries'
import { useSetting } from '../../base/api/settings'
import { useWords } from '../../base/i18n'
import { OwnPassword, passwordError } from '../../base/ui/ConfirmForm'
import { Form } from '../../base/ui/Form'
import { passwordsCalls } from '../../machine/accounts/passwords/calls'
import { officersCalls } from '../../machine/accounts/staff/calls'
import { useIsLeader } from '../../machine/accounts/staff/useRoles'
import { restrictedCalls } from './calls'
import { CodeButtons } from './MarkedCodes'
import { restrictedTexts } from './texts'

type Choice = Schemas['ChoiceRequest']['choice']

const choices: Choice[] = ['main', 'both', 'new']

type Props = { marking: Schemas['Marking']; onDone: () => void; onCancel: () => void }

export function ChooseMachine({ marking, onDone, onCancel }: Props) {
  const { t, label } = useWords(restrictedTexts)
  const api = useApi(restrictedCalls)
  const [choice, setChoice] = useState<Choice | null>(null)
  const [password, setPassword] = useState('')
  const shutOut = useShutOut()
  const main = marking.offices[0]?.machines.find(({ self }) => self)
  const needsCodes = choice !== 'new' && shutOut.length > 0
  const choose = useWrite(['office'], (chosen: Choice) => api.chooseComplaintsMachine({ choice: chosen, password }), {
    onSuccess: () => !needsCodes && onDone(),
  })
  if (choose.isSuccess && needsCodes && main !== undefined)
    return (
      <CodeButtons device={main.device} forHere officers={shutOut} doneLabel={t('restricted.goOn')} onDone={onDone}>
        {t('restricted.mainMarked')}
      </CodeButtons>
    )
  const wrong = passwordError(choose.error)
  const obstacle = (one: Choice) => (one === 'new' && marking.main_needed ? label(marking.main_needed) : undefined)
  return (
    <Form
      onSubmit={() => choice !== null && choose.mutate(choice)}
      busy={choose.isPending}
      error={wrong === undefined ? choose.error : null}
      disabled={choice === null || password === ''}
      submitLabel={t('restricted.goOn')}
      onCancel={onCancel}
    >
      <Radio.Group label={t('restricted.which')} value={choice} onChange={setChoice}>
        {choices.map((one, i) => (
          <Radio
            key={one}
            value={one}
            label={t(`restricted.choice.${one}`)}
            description={obstacle(one) ?? t(`restricted.choiceHint.${one}`)}
            disabled={obstacle(one) !== undefined}
            autoFocus={i === 0}
            mt={6}
          />
        ))}
      </Radio.Group>
      <p>{t('restricted.choiceEffect')}</p>
      <p>{t('restricted.choiceCost')}</p>
      <OwnPassword value={password} onChange={setPassword} error={wrong} />
    </Form>
  )
}

/** Those who need a password of the main machine once it is marked: the leaders, and whoever used a shared one there. */
function useShutOut() {
  const officers = useSetting(officersCalls, 'officeOfficers').data ?? []
  const shared = useSetting(passwordsCalls, 'sharedPasswords').data?.with_password ?? []
  const isLeader = useIsLeader()
  const me = useSignedIn()?.officer.id
  return officers.filter((one) => one.left === null && one.id !== me && (isLeader(one) || shared.includes(one.id)))
}
