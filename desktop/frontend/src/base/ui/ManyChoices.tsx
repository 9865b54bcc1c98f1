// A choice of several items, with a search.
import { MultiSelect, type MultiSelectProps } from '@mantine/core'
import { useState } from 'react'

/**
 * Enter takes the first match of what was typed, and adds nothing if nothing was. Choosing a match closes the list,
 * which would otherwise grow back over the form's buttons.
 */
export function ManyChoices(props: MultiSelectProps) {
  const [search, setSearch] = useState('')
  const [opened, setOpened] = useState(false)
  return (
    <MultiSelect
      {...props}
      dropdownOpened={opened}
      onDropdownOpen={() => setOpened(true)}
      onDropdownClose={() => setOpened(false)}
      onOptionSubmit={() => setOpened(search === '')}
      searchable
      searchValue={search}
      onSearchChange={setSearch}
      selectFirstOptionOnChange={search !== ''}
    />
  )
}
