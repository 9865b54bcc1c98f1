import { useQuery } from '@tanstack/react-query'
import { useSearch } from 'wouter/use-browser-location'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { useOwnForms } from './OwnForms'
import { encoded } from './queries'
import type { Template } from './useTying'
import { reportsTexts } from './texts'

/** The attachment that the address names, or the form that has been made of it. */
export function useAttachment() {
  const { t } = useWords(reportsTexts)
  const api = useApi()
  const [collection = '', record = '', file = ''] = (new URLSearchParams(useSearch()).get('from') ?? '').split('/')
  const forms = useOwnForms(file !== '')
  const read = useQuery({
    queryKey: ['attached template', collection, record, file],
    queryFn: async (): Promise<Template> => {
      const [{ files }, content] = await Promise.all([
        api.record(collection, record),
        api.fileContent(collection, record, file),
      ])
      const name = files?.find(({ hash }) => hash === file)?.name ?? ''
      return {
        id: 0,
        name,
        workbook: await encoded(new File([content], name), t),
        source: { collection, record, file },
      }
    },
    enabled: forms.isSuccess && file !== '',
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  })
  // An outdated list may still have a form that she has removed in order to make it again.
  const made = (forms.isFetching ? [] : forms.data)?.find(
    ({ source }) => source?.record === record && source.file === file,
  )
  return { template: read.data, made, error: forms.error ?? read.error, loading: forms.isLoading || read.isLoading }
}
