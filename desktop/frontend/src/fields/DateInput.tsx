// The date field under its earlier name, for the forms that haven't moved to `DateField` yet.
import type { ComponentProps } from 'react'
import { DateField } from '../ui/DateField'

export function DateInput({ moment, ...props }: ComponentProps<typeof DateField> & { moment: boolean }) {
  return <DateField kind={moment ? 'moment' : 'day'} {...props} />
}
