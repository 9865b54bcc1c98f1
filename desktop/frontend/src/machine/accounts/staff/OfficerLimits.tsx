// The part of an officer's form that narrows her roles: the separate rights, and her fields of work.
import { Checkbox } from '@mantine/core'
import type { OfficeOfficer, Schema, SeparateRight } from '../../../base/api/types'
import { byFolded } from '../../../base/format/fold'
import { useKeepsHouseholds } from '../../../office/people/households/rights'
import { useWords } from '../../../base/i18n'
import { ManyChoices } from '../../../base/ui/ManyChoices'
import { useSetting } from '../../../base/api/settings'
import { provinceRights, separateRights, withheldAtFirst } from './rights'
import css from '../../../base/ui/settings.module.css'
import { type OfficerFields, officersCalls } from './calls'
import { officersTexts } from './texts'

/** Only what the administrator has touched. The rest stays as it is, or follows the roles of a new officer. */
export type Limits = Pick<OfficerFields, 'withheld' | 'fields_only' | 'sees_residents'>

type RightsProps<Right> = { rights: Right[]; withheld: Right[]; onChange: (withheld: Right[]) => void }

/** A tick gives a right, although the node stores those that are withheld. */
export function SeparateRights<Right extends SeparateRight>({ rights, withheld, onChange }: RightsProps<Right>) {
  const { t } = useWords(officersTexts)
  return (
    <Checkbox.Group
      label={t('limits.rights')}
      value={rights.filter((right) => !withheld.includes(right))}
      onChange={(given) => onChange(rights.filter((right) => !given.includes(right)))}
    >
      <div className={css.rights}>
        {rights.map((right: SeparateRight) => (
          <Checkbox key={right} value={right} label={t(`limits.right.${right}`)} />
        ))}
      </div>
    </Checkbox.Group>
  )
}

type Props = {
  schema: Schema
  officer: OfficeOfficer | null
  roles: string[]
  fields: string[]
  setFields: (fields: string[]) => void
  limits: Limits
  setLimits: (limits: Limits) => void
  atProvince: boolean
}

export function OfficerLimits({ schema, officer, roles, fields, setFields, limits, setLimits, atProvince }: Props) {
  const { t } = useWords(officersTexts)
  const keepsHouseholds = useKeepsHouseholds()
  const known = useSetting(officersCalls, 'workFields').data ?? []
  const withheld = limits.withheld ?? (officer === null ? withheldAtFirst(schema, roles) : (officer.withheld ?? []))
  const fieldsOnly = limits.fields_only ?? officer?.fields_only ?? false
  const unlisted = fields.filter((field) => !known.some(({ code }) => code === field))
  return (
    <>
      <SeparateRights
        rights={atProvince ? provinceRights : separateRights}
        withheld={withheld}
        onChange={(next) => setLimits({ ...limits, withheld: next })}
      />
      {!atProvince && (
        <>
          {keepsHouseholds && (
            <Checkbox
              label={t('limits.residents')}
              description={t('limits.residentsHint')}
              checked={limits.sees_residents ?? officer?.sees_residents ?? false}
              onChange={(event) => setLimits({ ...limits, sees_residents: event.currentTarget.checked })}
            />
          )}
          <ManyChoices
            label={t('officers.fields')}
            data={[...known.map(({ code, name }) => ({ value: code, label: name })), ...unlisted]}
            value={fields}
            onChange={setFields}
            filter={byFolded}
            error={fieldsOnly && fields.length === 0 && t('limits.needField')}
          />
          <Checkbox
            label={t('limits.fieldsOnly')}
            description={t('limits.fieldsOnlyHint')}
            checked={fieldsOnly}
            onChange={(event) => setLimits({ ...limits, fields_only: event.currentTarget.checked })}
          />
        </>
      )}
    </>
  )
}
