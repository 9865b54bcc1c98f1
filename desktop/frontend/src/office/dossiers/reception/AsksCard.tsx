// What a procedure has to know beyond whom it is for. A required answer that is missing is asked for once, and can be
// left for later.
import { Radio } from '@mantine/core'
import type { ComponentProps } from 'react'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { AnswerInputs } from './AnswerInputs'
import type { Role } from './applicant'
import css from './reception.module.css'
import { receptionTexts } from './texts'

type Props = ComponentProps<typeof AnswerInputs> & {
  /** Who the applicant may be, and who she is: undefined for somebody else, and null until that is answered. */
  roles: Role[]
  role: Role | undefined | null
  setRole: (name: string) => void
}

const somebodyElse = '-'

export function AsksCard({ roles, role, setRole, ...inputs }: Props) {
  const { t, label } = useWords(receptionTexts)
  return (
    <Card title={t('reception.asks')} aside={t('answers.noneHint')}>
      {roles.length > 0 && (
        <Radio.Group
          label={t('answers.applicantIs')}
          value={role === null ? null : (role?.name ?? somebodyElse)}
          onChange={setRole}
        >
          <div className={css.role}>
            {roles.map((one) => (
              <Radio key={one.name} value={one.name} label={label(one.label)} />
            ))}
            <Radio value={somebodyElse} label={t('answers.somebodyElse')} />
          </div>
        </Radio.Group>
      )}
      <AnswerInputs {...inputs} />
    </Card>
  )
}
