// How a list is shown, and in which order.
import { Button, Menu } from '@mantine/core'
import type { Collection } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { toSearch, type ListState } from '../../base/schema/search'
import { Icon } from '../../base/ui/icons'
import css from './filter.module.css'
import { listTexts } from './texts'

type Props = { collection: Collection; state: ListState; set: (change: Partial<ListState>) => void }

export function ViewMenu({ collection, state, set }: Props) {
  const { t, label } = useWords(listTexts)
  const hasBoard = findField(collection, collection.status ?? '')?.filter === true
  const views: ListState['view'][] = hasBoard ? ['list', 'board', 'register'] : ['list', 'register']
  const sort = toSearch(collection, state).sort ?? collection.sort
  const item = (key: string, text: string, chosen: boolean, change: Partial<ListState>) => (
    <Menu.Item
      key={key}
      renderRoot={(props) => <button type="button" {...props} role="menuitemradio" aria-checked={chosen} />}
      leftSection={<span className={css.check}>{chosen && <Icon name="check" />}</span>}
      onClick={() => set(change)}
    >
      {text}
    </Menu.Item>
  )
  return (
    <Menu position="bottom-end" middlewares={{ size: true }} menuItemTabIndex={0} withInitialFocusPlaceholder={false}>
      <Menu.Target>
        <Button variant="subtle" rightSection={<Icon name="down" size={12} />} data-views>
          {t(state.view === 'list' ? 'views.label' : `views.${state.view}`)}
        </Button>
      </Menu.Target>
      <Menu.Dropdown className={css.views}>
        {collection.place === undefined && (
          <div role="group" aria-label={t('views.label')}>
            {views.map((view) => item(view, t(`views.${view}`), view === state.view, { view }))}
            <Menu.Divider />
          </div>
        )}
        {/* A book always runs forwards. */}
        {state.view !== 'register' && (
          <div role="group" aria-label={t('list.direction')}>
            {item('asc', t('list.ascending'), !sort.desc, { sort: { ...sort, desc: false } })}
            {item('desc', t('list.descending'), sort.desc, { sort: { ...sort, desc: true } })}
            <Menu.Divider />
          </div>
        )}
        <div role="group" aria-label={t('list.sort')}>
          <Menu.Label>{t('list.sort')}</Menu.Label>
          {collection.fields
            .filter(({ sortable }) => sortable)
            .map(({ name, label: text }) =>
              item(name, label(text), name === sort.field, { sort: { field: name, desc: sort.desc } }),
            )}
        </div>
      </Menu.Dropdown>
    </Menu>
  )
}
