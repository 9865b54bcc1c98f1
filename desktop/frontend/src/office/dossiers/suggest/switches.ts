// Which kinds of suggestion the office uses. The switches are the fields of one record.
import { useSchema, useSearchPage } from '../../../base/api/queries'

export const switchesRegister = 'suggestions'

/** The switch of each task. */
export const fields = {
  procedure: 'ThuTuc',
  accents: 'ThemDau',
  petition: 'PhanAnh',
  paper: 'DocGiay',
  late: 'NguyCoTre',
  ask: 'HoiBangLoi',
} as const

export function useSwitches() {
  const register = useSchema().data?.collections.find(({ id }) => id === switchesRegister)
  const { data, error } = useSearchPage(switchesRegister, { limit: 1 }, register !== undefined)
  const record = data?.items[0]
  return {
    register,
    record,
    error,
    known: data !== undefined,
    isOn: (field: string) => data !== undefined && record?.values[field] !== false,
  }
}

/** False until the node has answered. */
export function useSuggests(task: keyof typeof fields): boolean {
  return useSwitches().isOn(fields[task])
}
