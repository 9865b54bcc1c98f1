// The words for choosing communes, in both languages.
export const pickerVi = {
  label: 'Gửi tới',
  all: 'Tất cả {{n}} xã, nếu không chọn riêng xã nào',
  some: '{{n}} trong {{of}} xã',
  type: 'Gõ tên xã',
  nothing: 'Không tìm thấy xã này trong các xã đã tham gia',
}

export const pickerEn: typeof pickerVi = {
  label: 'Send to',
  all: 'All communes ({{n}}), unless you choose some',
  some: '{{n}} of {{of}} {{of, plural(one: commune; other: communes)}}',
  type: "Type a commune's name",
  nothing: 'No commune of that name has joined',
}
