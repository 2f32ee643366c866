// SPDX-License-Identifier: GPL-3.0-or-later
//
// Ends the user's commands when this program ends, even by SIGKILL. A command that outlived its worker would
// run beside the next attempt, and beside later jobs of its key.
//
// The warden is a shell in a process group of its own. It reads the process groups of the running commands
// from a socket, and kills them when the socket closes. PR_SET_PDEATHSIG would not reach a command's
// children, and a fork of this program would be killed with it by name.
#pragma once

#include <sys/types.h>

namespace dsmsg::cli {

class Warden
{
public:
    /// Prints a warning if the shell does not start; commands then run without a warden.
    Warden();
    /// The warden kills the groups that it still watches.
    ~Warden();
    Warden(const Warden&) = delete;
    Warden& operator=(const Warden&) = delete;

    /// Watches a process group. The child calls it between fork and exec, so no command ever runs unwatched.
    void watch(pid_t group) const { tell('+', group); }
    void forget(pid_t group) const { tell('-', group); }

private:
    void tell(char sign, pid_t group) const;

    int socket_ = -1;
};

} // namespace dsmsg::cli
