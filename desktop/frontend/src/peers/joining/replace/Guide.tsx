// The one path to replace a machine: a few questions, and then only the steps that fit the answers.
import { Group, Radio } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWords } from '../../../base/i18n'
import css from '../../../server/members/members.module.css'
import { Dialog } from '../../../base/ui/Dialog'
import { stepsFor, type Situation, type Step } from './steps'
import { replaceTexts } from './texts'

type Props = Pick<Situation, 'main' | 'revoked' | 'joined'> & {
  name: string
  /** The machine was revoked in this dialog, so the answers can't be changed any more. */
  hasRevoked?: boolean
  /** What does a step on this page, or says who does it. */
  controls: Partial<Record<Step, ReactNode>>
  close: () => void
}

export function ReplaceDialog({ name, main, revoked, joined, hasRevoked = false, controls, close }: Props) {
  const { t } = useWords(replaceTexts)
  const [stolen, setStolen] = useState<boolean>()
  const [backup, setBackup] = useState<boolean>()
  const [survivor, setSurvivor] = useState<boolean>()
  const answered = stolen !== undefined && (!main || (backup !== undefined && survivor !== undefined))
  return (
    <Dialog onClose={close} title={t('replace.title', { name })} size="lg">
      <Question id="stolen" answer={stolen} onAnswer={setStolen} disabled={hasRevoked} />
      {main && stolen !== undefined && (
        <>
          <Question id="backup" answer={backup} onAnswer={setBackup} disabled={hasRevoked && !stolen} />
          <Question id="survivor" answer={survivor} onAnswer={setSurvivor} />
        </>
      )}
      {revoked && main && <p>{t('replace.revoked')}</p>}
      {answered && (
        <Steps
          steps={stepsFor({ main, revoked, joined, stolen, backup: backup === true, survivor: survivor === true })}
          controls={controls}
        />
      )}
    </Dialog>
  )
}

type QuestionProps = {
  id: 'stolen' | 'backup' | 'survivor'
  answer: boolean | undefined
  onAnswer: (answer: boolean) => void
  disabled?: boolean
}

function Question({ id, answer, onAnswer, disabled = false }: QuestionProps) {
  const { t } = useWords(replaceTexts)
  return (
    <Radio.Group
      name={id}
      label={t(`replace.${id}.ask`)}
      value={answer === undefined ? null : String(answer)}
      onChange={(value) => onAnswer(value === 'true')}
    >
      <Group mt={4}>
        <Radio disabled={disabled} value="false" label={t(`replace.${id}.no`)} />
        <Radio disabled={disabled} value="true" label={t(`replace.${id}.yes`)} />
      </Group>
    </Radio.Group>
  )
}

export function Steps({ steps, controls = {} }: { steps: Step[]; controls?: Props['controls'] }) {
  const { t } = useWords(replaceTexts)
  const commands: Partial<Record<Step, string[]>> = {
    restore: [t('replace.command.restore')],
    rescue: [t('replace.command.rescue')],
    unsent: [t('replace.command.rescueBackup'), t('replace.command.rescueRestored')],
    moveAll: [t('replace.command.rescueBackup'), t('replace.command.moveAll')],
  }
  return (
    <div className={css.guide}>
      <ol>
        {steps.map((step) => (
          <li key={step} data-step={step}>
            {t(`replace.step.${step}`)}
            {commands[step]?.map((command) => (
              <code key={command}>{command}</code>
            ))}
            {step in commands && <div>{t('replace.program')}</div>}
            {step in commands && step !== 'restore' && <div>{t('replace.unencrypted')}</div>}
            {step in controls && <div>{controls[step]}</div>}
          </li>
        ))}
      </ol>
    </div>
  )
}
