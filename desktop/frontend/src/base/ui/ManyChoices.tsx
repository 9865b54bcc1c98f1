// A choice of several items, with a search.
import { MultiSelect, type MultiSelectProps } from '@mantine/core'
import { useState } from 'react'

/** Enter takes the first match of what was typed, and adds nothing if nothing was. */
export function ManyChoices(props: MultiSelectProps) {
  const [search, setSearch] = useState('')
  return (
    <MultiSelect
      {...props}
      searchable
      searchValue={search}
      onSearchChange={setSearch}
      selectFirstOptionOnChange={search !== ''}
    />
  )
}
