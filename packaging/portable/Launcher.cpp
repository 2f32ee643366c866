// SPDX-License-Identifier: GPL-3.0-or-later
//
// What stands in bin/ of the archive under each program's name. It is static, so it runs on any Linux. It
// replaces itself with the archive's dynamic loader, which runs the real program on the archive's libraries.
// The process keeps its ID and its environment.
//
// The kernel names a process after the file that it executes, so each program has a copy of the loader under
// its own name. /proc/self/exe is that copy: a program cannot start itself or a neighbour by that path.
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <sys/auxv.h>
#include <unistd.h>

namespace {

constexpr int cannotExecute = 126; // as a shell says it

/// The path of this file, without links; null if it is unknown.
char* ownPath()
{
    if (char* path = ::realpath("/proc/self/exe", nullptr))
        return path;
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel passes it as a number
    return ::realpath(reinterpret_cast<const char*>(::getauxval(AT_EXECFN)), nullptr);
}

/// Ends `path` before its last name, and returns that name.
const char* cutName(char* path)
{
    char* const slash = std::strrchr(path, '/');
    if (slash == nullptr)
        return path;
    *slash = '\0';
    return slash + 1;
}

} // namespace

int main(int argc, char** argv)
{
    char* const prefix = ownPath();
    if (prefix == nullptr) {
        std::perror("dsmsg cannot find its own folder");
        return cannotExecute;
    }
    const char* const name = cutName(prefix);
    cutName(prefix);
    char* loader = nullptr;
    char* program = nullptr;
    if (::asprintf(&loader, "%s/libexec/dsmsg/loader/%s", prefix, name) < 0 ||
        ::asprintf(&program, "%s/libexec/dsmsg/lib/%s", prefix, name) < 0)
        return cannotExecute;

    // The loader splits these options at spaces and colons, so none of them has a path.
    const char* const options[] = {loader,    "--inhibit-cache", "--library-path", "$ORIGIN",
                                   "--audit", "fence.so",        "--preload",      "surroundings.so",
                                   "--argv0", argv[0],           program};
    constexpr std::size_t optionCount = sizeof options / sizeof *options;
    const auto count = static_cast<std::size_t>(argc); // the arguments, and the null behind them
    auto* const words = static_cast<char**>(std::calloc(optionCount + count, sizeof(char*)));
    if (words == nullptr)
        return cannotExecute;
    std::memcpy(static_cast<void*>(words), static_cast<const void*>(options), sizeof options);
    std::memcpy(static_cast<void*>(words + optionCount), static_cast<void*>(argv + 1), count * sizeof(char*));
    ::execv(loader, words);
    std::fprintf(stderr,
                 "%s: cannot run %s: %s. The program needs its own name, and the folder libexec beside its "
                 "folder bin. Make a symbolic link to it instead of a copy.\n",
                 name, loader, std::strerror(errno));
    ::_exit(cannotExecute);
}
