import { useMutation, useQuery } from '@tanstack/react-query'
import { bytesOf } from '../../../base/api/base64'
import { useApi } from '../../../base/api/queries'
import { saveFile } from '../../../base/ui/saveFile'
import { openDataCalls, type OpenData } from './calls'

export const openDataKey = ['office', 'open data']

export function useOpenData(enabled = true) {
  return useQuery({ queryKey: openDataKey, queryFn: useApi(openDataCalls).openData, enabled })
}

/** Gives the ZIP file with a digest to the browser's downloads. */
export function useDownload() {
  const api = useApi(openDataCalls)
  return useMutation({
    mutationFn: (digest: string) => api.openDataFile(digest),
    onSuccess: ({ content }, digest) =>
      saveFile(new Blob([bytesOf(content)], { type: 'application/zip' }), `du-lieu-mo-${digest.slice(0, 8)}.zip`),
  })
}

export const currentOf = ({ publications }: OpenData) => publications.find(({ state }) => state === 'current')
