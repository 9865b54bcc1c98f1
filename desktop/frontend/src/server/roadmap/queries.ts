import { useQuery } from '@tanstack/react-query'
import { useApart, useApi, useWrite } from '../../base/api/queries'
import { roadmapCalls } from './calls'

/** The roadmap moves by days. */
const lookMs = 60_000

export function useRoadmap(enabled = true) {
  const api = useApi(roadmapCalls)
  return useQuery({ queryKey: ['roadmap'], queryFn: api.roadmap, refetchInterval: lookMs, staleTime: 0, enabled })
}

/** The empty version stands for the one that is going out, or else the newest. */
export function useRelease(version: string) {
  const api = useApi(roadmapCalls)
  return useQuery({
    queryKey: ['roadmap', 'release', version],
    queryFn: () => api.release(version),
    refetchInterval: lookMs / 6,
    staleTime: 0,
  })
}

export function useOrder() {
  const api = useApi(roadmapCalls)
  return useWrite(['roadmap'], api.steerRoadmap)
}

/** The counts that provinces send to the centre: at the centre all, and at a province its own. */
export function useProgress(enabled = true) {
  const api = useApi(roadmapCalls)
  const apart = useApart()
  return useQuery({
    queryKey: ['roadmap', 'progress'],
    queryFn: api.roadmapProgress,
    refetchInterval: lookMs,
    staleTime: 0,
    enabled: enabled && !apart,
  })
}
