// Who it is for. An earlier visitor or a resident fills the form by name, number or telephone; so does a card's code.
import type { ReactNode } from 'react'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { DateField } from '../../../base/ui/DateField'
import { Finder } from '../../../base/ui/Finder'
import { nameInput, offering } from '../../../base/ui/offers'
import { Card } from '../../../base/ui/Page'
import { TextField } from '../../../base/ui/TextField'
import { isToCome, knownPerson, nobody, readCard, type PersonDraft } from './person'
import css from './reception.module.css'
import { useListed } from './useListed'
import { usePeopleFinder, type Found } from './usePeopleFinder'
import { receptionTexts } from './texts'

type Props = {
  person: PersonDraft
  set: (person: PersonDraft) => void
  wrong: boolean
  /** The input for the hamlet. */
  hamlet: ReactNode
}

export function PersonCard({ person, set, wrong, hamlet }: Props) {
  const { t } = useWords(receptionTexts)
  const now = useNow()
  const change = (part: Partial<PersonDraft>) => set({ ...person, ...part })
  const common = { ...usePeopleFinder(), onPick: (found: Found) => set(knownPerson(found)) }
  const phone = useListed(person, person.phone === '')?.phone ?? ''
  const phones =
    phone === '' ? [] : [{ label: t('residents.offer.listed', { value: phone }), take: () => change({ phone }) }]
  return (
    <Card
      title={t('reception.person')}
      aside={
        person.name === '' ? (
          t('reception.personHint')
        ) : (
          <button type="button" className={css.why} onClick={() => set(nobody)}>
            {t('reception.another')}
          </button>
        )
      }
    >
      <div className={css.grid}>
        <div className={css.wide}>
          <Finder<Found>
            {...common}
            label={t('reception.name')}
            name="person-name"
            optional={(text) => !/^[\d\s.]+$/.test(text)}
            {...nameInput(person.name, (name) => change({ name }))}
            text={person.name}
            onText={(name) => set(readCard(name) ?? { ...person, name })}
            error={wrong ? t('form.required') : undefined}
          />
        </div>
        <TextField
          label={t('reception.number')}
          name="person-number"
          inputMode="numeric"
          typed={person.number}
          onType={(number) => set(readCard(number) ?? { ...person, number })}
        />
        <Finder<Found>
          {...common}
          label={t('reception.phone')}
          name="person-phone"
          optional={() => true}
          unsure={{ ...common.unsure, is: (found) => person.name !== '' || common.unsure.is(found) }}
          {...offering(phones)}
          text={person.phone}
          onText={(typed) => set(readCard(typed) ?? { ...person, phone: typed })}
        />
        <DateField
          label={t('reception.born')}
          name="person-born"
          data-advice
          placeholder={t('answers.dayOrYear')}
          typed={person.born}
          onType={(born) => change({ born })}
          error={isToCome(person.born, now) ? t('reception.toCome') : undefined}
        />
        {hamlet}
        <div className={css.wide}>
          <TextField
            label={t('reception.address')}
            name="person-address"
            typed={person.address}
            onType={(address) => change({ address })}
          />
        </div>
      </div>
    </Card>
  )
}
