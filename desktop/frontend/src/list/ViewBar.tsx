// Whose records a list shows, and in which shape.
import { useNode } from '../api/queries'
import type { Whose } from '../api/types'
import { useWords } from '../i18n'
import type { CollectionProps } from '../record/RecordPage'
import { findField } from '../schema/fields'
import type { ListState } from '../schema/search'
import css from './list.module.css'
import { PrintButton } from './Register'

type SwitchProps<T> = {
  name: string
  options: readonly T[]
  chosen: T
  words: (option: T) => string
  choose: (option: T) => void
}

export function Switch<T>({ name, options, chosen, words, choose }: SwitchProps<T>) {
  return (
    <div className={css.quick} role="group" aria-label={name}>
      {options.map((option) => (
        <button key={words(option)} type="button" aria-pressed={option === chosen} onClick={() => choose(option)}>
          {words(option)}
        </button>
      ))}
    </div>
  )
}

export function WhoseSwitch({ whose, choose }: { whose: Whose | null; choose: (whose: Whose | null) => void }) {
  const { t } = useWords()
  return (
    <Switch<Whose | null>
      name={t('whose.label')}
      options={[null, 'mine', 'concerning']}
      chosen={whose}
      words={(option) => t(`whose.${option ?? 'all'}`)}
      choose={choose}
    />
  )
}

export function ViewBar({
  schema,
  collection,
  state,
  set,
}: CollectionProps & { state: ListState; set: (change: Partial<ListState>) => void }) {
  const { t } = useWords()
  const atOffice = useNode().data?.role !== 'province'
  const views: ListState['view'][] =
    findField(collection, collection.status ?? '')?.filter === true
      ? ['list', 'board', 'register']
      : ['list', 'register']
  return (
    <div className={css.bar}>
      {atOffice && collection.assigned !== undefined && (
        <WhoseSwitch whose={state.whose} choose={(whose) => set({ whose })} />
      )}
      <Switch
        name={t('views.label')}
        options={views}
        chosen={state.view}
        words={(view) => t(`views.${view}`)}
        choose={(view) => set({ view })}
      />
      {state.view === 'register' && <PrintButton schema={schema} collection={collection} state={state} />}
    </div>
  )
}
