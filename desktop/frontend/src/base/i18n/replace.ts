// The guide to replacing a machine, and what needs attention at the province as a whole, in both languages.

export const replaceVi = {
  replace: {
    open: 'Thay máy…',
    title: 'Thay {{name}}',
    stolen: { ask: 'Máy bị hỏng hay bị mất?', no: 'Hỏng, vẫn ở văn phòng', yes: 'Bị mất hoặc bị trộm' },
    backup: { ask: 'Có bản sao lưu của máy này, và mở được không?', no: 'Không có bản sao lưu', yes: 'Có bản sao lưu' },
    survivor: { ask: 'Văn phòng còn máy nào khác chạy được không?', no: 'Không còn máy nào', yes: 'Còn máy khác' },
    revoked: 'Máy này đã bị cắt, nên đừng khôi phục nó để làm việc: không nơi nào nhận dữ liệu của nó nữa.',
    call: 'Việc này do tỉnh làm: hãy gọi quản trị viên của {{province}}.',
    command: {
      restore: 'vungxa restore --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_DỮ_LIỆU',
      rescueBackup: 'vungxa restore --for-rescue --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_TẠM',
      rescue: 'vungxa rescue viec.zip --restricted --dir THƯ_MỤC',
      rescueRestored: 'vungxa rescue viec.zip --restricted --dir THƯ_MỤC_TẠM',
      moveAll: 'vungxa rescue hoso.zip --all --restricted --dir THƯ_MỤC_TẠM',
    },
    step: {
      revoke: 'Ngăn máy cũ ngay, để người đang giữ nó không lấy thêm và không sửa được gì.',
      passwords:
        'Cho mọi người đặt mật khẩu mới: in phiếu mới ở Cài đặt › Cán bộ. Nếu văn phòng chưa dùng mật khẩu chung, từng người bấm “Đổi mật khẩu” ở mọi máy mình dùng.',
      keep: 'Đừng cắt máy cũ và đừng bật lại nó. Máy khôi phục mang danh tính của máy cũ, nên sẽ bị cắt theo.',
      restore:
        'Cài Vùng Xa lên máy mới, không lập văn phòng. Khôi phục bằng lệnh sau, rồi khởi động Vùng Xa. Nếu máy cũ chưa được bảo vệ, thêm --identity và tệp khóa khôi phục. Ở hộp có bảng chọn, chọn “Khôi phục từ bản sao lưu”.',
      rejoin: 'Nếu bản sao lưu có từ trước khi tham gia tỉnh, gõ lại mã cũ ở Cài đặt › Kết nối với tỉnh.',
      letter: 'Tỉnh in thư mời có mã mới và gửi cho xã.',
      found: 'Cài Vùng Xa lên máy mới và gõ thư mời ngay ở trang đầu. Đừng khôi phục bản sao lưu.',
      certify:
        'Tỉnh bấm “Chứng nhận” ở trang Mời các xã. Hồ sơ tự về máy mới, và các máy khác trong cùng mạng tự tìm thấy nó.',
      officers:
        'Ở Cài đặt › Cán bộ, in phiếu mới để mọi người đặt mật khẩu mới. Nếu máy cũ được đọc hồ sơ hạn chế, hãy đánh dấu máy mới và xin tỉnh cấp lại khóa.',
      rescue:
        'Nếu còn dữ liệu của máy cũ (chính máy đó, hoặc một bản đã khôi phục), lấy những việc chưa gửi bằng lệnh sau. Xem từng bảng trong tệp, Nhập từ Excel ở máy mới và đính kèm lại các tệp. Sau đó xóa tệp và thư mục đó.',
      retire:
        'Sau cùng, khi các máy khác đã gửi hết dữ liệu, loại máy cũ khỏi văn phòng. Máy mới có thể trùng tên: ở trang của tỉnh, máy cũ là máy được chứng nhận trước.',
      add: 'Ở máy chính, mở Cài đặt › Các máy, bấm “Thêm máy” và gõ mã đang hiện trên máy mới. Hồ sơ tự chép sang.',
      foundAlone:
        'Cài Vùng Xa lên máy mới và lập văn phòng mới, không khôi phục. Thêm lại cán bộ, thôn và các cài đặt.',
      moveAll:
        'Lấy mọi hồ sơ ra khỏi bản sao lưu bằng các lệnh sau. Ở máy mới, Nhập từ Excel từng bảng và đính kèm lại các tệp. Lịch sử sửa không đi theo.',
      nothingLeft: 'Không nơi nào còn giữ hồ sơ cũ. Hãy nhập lại từ sổ giấy hoặc từ các tệp đã xuất.',
      addAgain:
        'Ở từng máy khác, đóng Vùng Xa và đổi tên thư mục dữ liệu. Rồi mở lại và thêm nó như máy mới. Trước đó máy ấy không đồng bộ với ai ở đây, và vẫn tin máy cũ.',
      finish: 'Ở Cài đặt › Sao lưu, xem máy mới đã tự sao lưu hằng ngày chưa. Hộp đã được bảo vệ cần khóa mới của nó.',
      unsent:
        'Lấy lại những việc chưa tới tỉnh. Ở các máy khác, chúng nằm trong “Việc cần xem”. Từ bản sao lưu, lấy ra bằng các lệnh sau rồi Nhập từ Excel ở máy mới.',
      refound:
        'Chọn một máy còn lại làm máy chính của văn phòng mới, giữ nguyên hồ sơ, tệp và cán bộ. Máy cũ và khóa của nó không còn giá trị ở đó.',
    },
    refound: {
      open: 'Lấy máy này làm máy chính…',
      submit: 'Lập văn phòng mới',
      founded: 'Máy này đã là máy chính. Hãy làm tiếp các bước dưới đây.',
      others:
        'Trước hết hãy cho các máy sau đồng bộ với máy này, vì những gì chỉ chúng giữ sẽ không đi theo: {{names}}.',
      readers:
        'Máy này không đọc được hồ sơ hạn chế người xem, và sau bước này không máy nào của văn phòng mới đọc được nữa. Hãy làm việc này ở {{names}}, nếu máy đó vẫn còn. ' +
        'Nếu không, hãy giữ bản sao lưu của máy đó và tờ khôi phục cũ: từ đó vẫn lấy ra được các hồ sơ này.',
      lose: 'Vẫn làm, chấp nhận mất hồ sơ hạn chế người xem',
      forGood: 'Việc này không hoàn lại được.',
      password: 'Sau đó bạn sẽ đặt một mật khẩu riêng cho máy này, khác với mật khẩu chung.',
      onlyOne: 'Chỉ lập lại ở một máy. Nếu máy khác đã làm rồi, hãy thêm máy này vào đó như một máy mới.',
    },
    bySheet: {
      open: 'Máy chính đã hỏng hoặc mất?',
      title: 'Lập lại văn phòng ở máy này',
      when: 'Chỉ làm việc này khi máy chính không thể khôi phục từ bản sao lưu, và không người quản trị nào đăng nhập được ở máy khác. Ai còn đăng nhập được thì dùng Cài đặt › Các máy, không cần tờ khôi phục.',
      locked:
        'Hãy chọn máy đã đánh dấu, nếu còn. Nếu có đồng nghiệp mở khóa được máy này, hãy nhờ họ mở trước: khi đó máy sẽ cho biết có nên làm ở đây không.',
      unlocked: 'Máy đã mở khóa. Văn phòng chưa được lập lại: hãy đọc kỹ rồi mới làm tiếp.',
      learns: 'Máy này sẽ biết tờ khôi phục của văn phòng',
      opensAll:
        'Tờ đó mở được mọi ổ đĩa và bản sao lưu cũ của văn phòng, kể cả hồ sơ hạn chế trên đó, và người giữ máy này có thể ghi lại nó. Lãnh đạo sẽ nhận được thông báo.',
      trust: 'Tôi hiểu, và tin tưởng máy này',
      type: 'Mã trên tờ khôi phục của văn phòng, in ngày {{day}}',
      afterwards:
        'Sau đó bạn sẽ đặt mật khẩu quản trị cho máy này. Rồi hãy in phiếu mới, chọn nơi sao lưu và thêm lại các máy khác.',
    },
    trapped: 'Để văn phòng làm việc lại và không mất việc chưa gửi:',
    trappedPC: 'Đây không phải máy chính. Hãy lấy những việc chưa gửi ra, rồi thêm lại máy này như một máy mới:',
    need: 'Máy chính đã bị cắt và chưa được thay; xã không gửi được dữ liệu',
    needNone: 'Xã không còn máy nào làm việc',
    was: 'Bị cắt {{at}}, theo lệnh đã ký mà xã gửi lại sau khi khôi phục máy chủ',
  },
  attention: {
    whole: 'Cả tỉnh',
    server: 'Máy chủ',
    unreachable: 'Không xã nào kết nối được từ {{since}}',
    unreachableDo: 'Kiểm tra tường lửa, tên miền và đường truyền của máy chủ, bằng nút “Kiểm tra máy” ở trang Máy này',
  },
}

export const replaceEn: typeof replaceVi = {
  replace: {
    open: 'Replace…',
    title: 'Replace {{name}}',
    stolen: { ask: 'Is the machine broken or stolen?', no: 'Broken, and still in the office', yes: 'Lost or stolen' },
    backup: { ask: 'Is there a backup of it that you can open?', no: 'There is no backup', yes: 'There is a backup' },
    survivor: { ask: 'Does another machine of the office still work?', no: 'None is left', yes: 'Another one works' },
    revoked: 'This machine is revoked, so don’t restore it for work: nobody would take its saves.',
    call: 'The province does this. Call the administrator of {{province}}.',
    command: {
      restore: 'vungxa restore --from BACKUP_FOLDER --dir DATA_DIRECTORY',
      rescueBackup: 'vungxa restore --for-rescue --from BACKUP_FOLDER --dir SPARE_DIRECTORY',
      rescue: 'vungxa rescue work.zip --restricted --dir DIRECTORY',
      rescueRestored: 'vungxa rescue work.zip --restricted --dir SPARE_DIRECTORY',
      moveAll: 'vungxa rescue records.zip --all --restricted --dir SPARE_DIRECTORY',
    },
    step: {
      revoke: 'Shut the old machine out now, so that whoever has it can neither get nor change anything.',
      passwords:
        'Have everyone choose a new password: print new slips under Settings › Officers. In an office without shared passwords, each of them presses “Change password” on every machine that she uses.',
      keep: 'Don’t revoke the old machine, and never start it again. The restored one has its identity, and would be revoked with it.',
      restore:
        'Install Vùng Xa on the new machine, but don’t found an office. Restore with this command, and start Vùng Xa. If the old machine wasn’t protected, add --identity with the recovery key’s file. On a box with a menu, choose “Restore a backup”.',
      rejoin: 'If the backup is from before the office joined, type the old code under Settings › Join the province.',
      letter: 'The province prints a letter with a new code, and sends it to the commune.',
      found: 'Install Vùng Xa on the new machine, and type the letter on its first page. Don’t restore a backup.',
      certify:
        'The province presses “Certify” under Invite communes. The records then come back by themselves, and the office’s other machines find the new one on their network.',
      officers:
        'Under Settings › Officers, print new slips, so that everyone chooses a new password. If the old machine could read restricted records, mark the new one and ask the province for the keys.',
      rescue:
        'If you have the old machine’s data, on itself or in a restored copy, take the unsent work out with this command. Look through each workbook, import it on the new machine, and attach the files again. Then remove the archive and that directory.',
      retire:
        'Last, when the other machines have sent everything, take the old machine out of the office. The new one may have the same name: on the province’s page, the old one is the one that was certified earlier.',
      add: 'On the main machine, open Settings › Machines, press “Add a machine”, and type the code that the new one shows. The records are copied to it.',
      foundAlone:
        'Install Vùng Xa on the new machine and found a new office, without restoring. Enter the officers, hamlets and settings again.',
      moveAll:
        'Take all records out of the backup with these commands. Import each workbook on the new machine, and attach the files again. The history of changes doesn’t move.',
      nothingLeft: 'The old records are nowhere else. Enter them again from paper, or from earlier exports.',
      addAgain:
        'On each other PC, close Vùng Xa and rename its data directory. Then start it, and add it as a new machine. Until then it syncs with nobody here, and still trusts the old machine.',
      finish:
        'Under Settings › Backup, check that the new machine makes daily backups. A protected box needs a new key of its own.',
      unsent:
        'Bring back work that hadn’t reached the province. On the other machines it waits under “Needs a decision”. From a backup, take it out with these commands, and import the workbooks on the new machine.',
      refound:
        'Make one of the remaining PCs the main machine, in a new office with all its records, files and officers. The old machine and its key no longer count there.',
    },
    refound: {
      open: 'Make this PC the main machine…',
      submit: 'Found the new office',
      founded: 'This PC is now the main machine. Go on with the steps below.',
      others: 'First let these PCs sync with this one, since what only they hold stays behind: {{names}}.',
      readers:
        'This PC can’t read the restricted records, and after this step no machine of the new office can. Do it on {{names}}, if you still have that. ' +
        'Otherwise keep its backups and the old recovery sheet, from which they can be taken out.',
      lose: 'Go on without the restricted records',
      forGood: 'This can’t be undone.',
      password: 'Afterwards you choose a password for this machine, which must differ from your shared one.',
      onlyOne: 'Found again on one PC only. If another has done it already, add this PC there as a new machine.',
    },
    bySheet: {
      open: 'Is the main machine broken or lost?',
      title: 'Found the office again on this PC',
      when: 'Do this only if the main machine can’t be restored from a backup, and no administrator can sign in on another machine. One who can uses Settings › Machines, and needs no sheet.',
      locked:
        'Choose a marked PC, if one is left. If a colleague can unlock this one, have her do that first: it then says whether it is the right one.',
      unlocked: 'The PC is unlocked. The office hasn’t been founded again yet, so read this before you go on.',
      learns: 'This PC will learn the office’s recovery sheet',
      opensAll:
        'That sheet opens all old disks and backups of the office, with the restricted records on them, and whoever controls this PC can record it. The leaders will be told.',
      trust: 'I understand, and I trust this PC',
      type: 'The code on the office’s recovery sheet of {{day}}',
      afterwards:
        'Afterwards you choose the administrator’s password for this machine. Then print new slips, choose a place for backups, and add the other PCs again.',
    },
    trapped: 'To get the office working again without losing unsent work:',
    trappedPC: 'This isn’t the main machine. Take its unsent work out, and then add it again as a new machine:',
    need: 'Its main machine is revoked and not yet replaced, so the office can’t send anything',
    needNone: 'The office has no working machine',
    was: 'Revoked {{at}}, by a signed notice that the office gave back after the server was restored',
  },
  attention: {
    whole: 'The province',
    server: 'The server',
    unreachable: 'No office has been connected since {{since}}',
    unreachableDo:
      'Check the server’s firewall, name and connection with “Check this machine” on the page This machine',
  },
}
