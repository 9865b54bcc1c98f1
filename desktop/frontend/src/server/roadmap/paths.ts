export const roadmapPaths = {
  roadmap: '/roadmap',
  release: '/release',
}
