using System.Diagnostics;

namespace Interview.Data.Crash;

/// <summary>Restores a backup, and kills its own process at one of the steps, after printing that step.</summary>
internal static class KilledRestore
{
    public static Task Run(DatabaseOptions database, string backup, string lastStep) => DatabaseBackup.Restore(
        database,
        backup,
        TimeProvider.System,
        step =>
        {
            if ($"{step}" == lastStep)
            {
                Console.Write(step);
                using var self = Process.GetCurrentProcess();
                self.Kill();
                self.WaitForExit();
            }
        },
        CancellationToken.None);
}
