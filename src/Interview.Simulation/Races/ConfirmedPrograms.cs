using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>The programs whose every order the conformance tests replay to its end on real servers.</summary>
public static class ConfirmedPrograms
{
    /// <summary>ShippedProgramTests checks this list, and says how to regenerate it.</summary>
    internal const string Fingerprints = """
        006a13bbe3 01fe0f4e42 0295bef2b6 02997fdf88 03824a3f95 048972e0cb 04ddb74983 0543dd9f11 0544cdd51e 05e6100e5c
        06a15c4e45 06fbc0285c 0707c050ff 070bed5630 087a565872 0892f136da 090e142727 09c310607e 0a9140c99a 0b09dd30a7
        0bc5af7da6 0cba3ec060 0d4faf5f5f 0d754c181e 0da211b158 0e12f76bda 0e205abb00 0ecfff9983 0f7cfa0d02 0fd1b46f64
        106233438f 11d9d83816 11f57fad45 120a97efcf 1247175081 12917936f3 13ec11bfe6 146651d5a6 148afbc4f9 154199fb71
        15cf833cfc 1613b25a48 177cbf92e6 1921d22a1e 19825cdaa1 1a1a421f23 1c24703b11 1c6db847e6 1c78a7fb82 1d3e01682b
        1e4b8b5bec 1ec1f8dea3 1f114298ae 1f380b9116 1f42406f0d 201c1a88c7 20346da6e4 20a8fbe740 21879e7cce 2244e09db5
        2281edcf84 2295a76ebc 22a897e84b 236a53319a 23d262e2ff 242ebc3f86 243a2b7d0e 25561c9a96 25af2e04c1 25b0f2d7ee
        2606472137 26ae074cc2 2788ea5d8c 27d4cc8715 2860a450c6 298bf7bd5c 2a7f5db540 2a931ea211 2bbd482158 2bdd65bc16
        2c15e733e8 2c31daf527 2d3cc6d1c5 2d692f3a1e 2e7ef96cdd 2fd139ef96 30122b2c1b 30efeedc36 31281c552c 32d937df5d
        34b1e53704 352dcd727b 35c223ccf7 35c75aeafd 3743a2c3c5 37882e7d3c 37bfd6b85a 380cff5024 384a106543 38f93ec7d2
        39166291dd 39d07f65a1 3b61b93b0f 3b7b68d2cf 3be4a96e62 3c1fe092d8 3d5b068c0e 3df3056305 3e962ed2f3 3f2db7cfd8
        3f5527a44a 3fe4aa0911 41372d33c4 41bc1371b2 42985b746b 4299dbc225 42b37b6bfc 43421e88cc 43ae285537 45270adf11
        453a7aef82 457c8d65df 4614bb053e 468b82868c 46c92f45c6 47e0c99eb8 490d630cc5 49c43433b5 49eb8f5e9b 4a318b4d8c
        4aa3f37e7b 4b26ded121 4b30d06e22 4b32673684 4d41dca3bc 4e125e05e3 5010d75460 523dbefdf0 5341a5f1cf 534f623d46
        53eafe824e 54411f24a8 54682f936f 54da58069e 54dda19aa4 552c6e2524 55abd8154e 55ef28747b 5692925803 577f3deb72
        5820144097 5893b6d981 59ca64ae6f 5a52a44507 5b16dd6ddb 5c2ceb1256 5c2e8ac727 5da6321fc9 5f643895b4 5fe905de37
        60d4179ee0 6134235592 616d5cf4be 626e4e7132 63b5cd43ef 640aa28026 645492a82b 64d63a5b47 653a7e424e 657282700d
        659e196776 67361b0ab5 67f709ee03 687cedc699 69b4462aca 69c47868c8 6a104c0726 6a14cfe702 6a473e1e05 6a63c3ef62
        6a71381972 6a88f973f4 6bb430a568 6c766830d5 6cb60f2d42 6d48808484 6f01a71e64 6f0261dfe6 6f6e0c20bb 6f72eaf2e1
        6fe16006b2 7026b4848b 7134e08ad1 7145ccee17 71abcc9bd6 71bcaa2582 71ece570ec 725ceb7562 73b8feba8b 7475ad1de6
        74cb10e794 750b244844 7540530521 771f301386 77e414a9e0 77fa67d164 7878d202fd 79029af30d 79641ac891 796ea109f1
        7a469a8d7f 7a5347be71 7a6517031c 7b24c521b2 7b4e8b2f02 7b6244875a 7b9ccbbcde 7bb839a728 7bff2c9107 7dc6a7a3b8
        7e3f3e3184 7e54f7a9d8 7ee215d1a2 7ef69e836f 7fa22c0f20 8013e63cd0 80a2ca1d22 80d1eafe6a 8159447275 82c702e8a7
        83a130ca39 83ee20aba6 84313ac56c 8436664d90 8439ede760 8456d81dc0 84bf57a6b3 851b749330 854c5dbf19 87b1dba7e4
        87b205e9f4 87bd6d0411 888bce0bf8 88d73a1e89 89016087fb 892b77f7df 89db8f54b2 89dc9982fa 8a538b2023 8a65d879b5
        8b1680b38e 8b38d2085b 8c315e92c7 8e60a94028 8f5367338e 8f5d048212 918ee07515 920a24e958 9234e3408f 94397b508a
        943d0f31cc 956bb9f975 95a1ffc028 960156cc6a 96d865d175 96f7034761 989ba18b7e 98b4799f2b 98fbdb6481 9910a43c96
        9947ab67e3 99c3bc88e2 9a1b131ec6 9adaa26fe9 9b9573efba 9ccade154f 9cd8e742f3 9cecaf1d39 9e689da106 9fa771b60d
        a00a89465a a1b8b374a2 a2a910c1ff a32ad139cb a4ea5aa8de a55af135ba a617facebf a6a907c67e a894470d81 a91618a4e0
        a9baa591f2 a9fc2bdcd1 aa592bb757 aa5cb0b25f aa8c86e7d7 aac8039f89 aba54d8cce ad428a5e2c aeeebe6714 af2d3f6386
        af7a29c529 b08766c0d6 b0c0ef21f6 b0ebc9b561 b1dffc884c b20c88717f b23b588b08 b31ca722a3 b36b49f1ab b39cee1922
        b491169a0b b4b614054e b5d4c9f3d6 b5e95cff0b b5f1632046 b72494b149 b839a691bc b87a3c6ba0 ba4e6ddd4e bacdef61c2
        bb125ea6e2 bcd9c25775 bce5e4ddab bd68c60677 be61fcd6cf be7e73b5ca bec1f14526 bee5e221b2 bf10fbb317 bf7649f121
        bf9fb30985 c07438b602 c106a4f38d c14f146bc9 c4823e8406 c4e617db97 c67f0d6d5f c787959838 c7f2870066 c80b47e246
        c8809940a7 c9410c622d c96d9711c1 c977b24a8b ca0862b4b8 ca33c83c62 ca694ecdcc cb02381f15 cdd0d957a2 cddbbb0cca
        ce0ba0dd15 ce1a526f74 ce968bed42 cfa7b46d4c d19e188cba d220db89b5 d236f00811 d26f7dad09 d2b18d58e8 d2f44f7cf4
        d321bfd606 d3b0f6eabf d46fddda07 d589808127 d8883b15f8 d8981f0768 d8a903e33d d94651c271 d9ac101781 da5c6191f6
        daa589f5e7 dc43c00d42 dc4913e235 ddead745ab ddf768954e de3096e056 df593ab577 df8c846be5 e01dbe17d9 e07759433e
        e080501aae e205004286 e23d91ced4 e269e2e085 e2967327a5 e2fb4f9242 e307ad5f39 e326f456b7 e3d8d76ba2 e43e2198c0
        e4e474d9bd e4f6ae23d6 e6c10c154a e6d1eef371 e7a19f7c1b e7a5685285 e7b98f7050 e80629da73 e94374bf12 eb5851e7a4
        ebad0e6ca1 ebd832be7f ec1636ed03 ec22230774 ec51de8a26 ec91b21d7e ed69f6d2ae edc6c3871f eebe6eb80d efac1b5f5d
        f11f991efb f4179b717f f51f6acde8 f5722a7719 f59142b948 f5c2df10fe f6003c75e0 f662c40d53 f70571c8e8 f722a65915
        f769b2a605 f78a64c47f f79012103b f7d680258f f853651cac f8f43d785a f921a98794 f9b178bdb8 faa2d1be0e faee8a3f86
        fafd56dcd4 fb85fd0d0d fc5ae1d796 fc89555a43 fd796caa94 fd902978a0 fdfe15710c fe413f7220 fe7d5e39d3 fe8e4e0627
        fec159669f ff0127b9c5 ff1b5c746f ff26972493 ffd2cb0ef8 ffdfdbe779
        """;

    private const int FingerprintLength = 10;

    /// <summary>Names the servers that confirm a program, or returns null if it isn't confirmed.</summary>
    public static string? Find(ConcurrentProgram program)
    {
        if (!IsDecidedByServers(program) || !Fingerprints.Contains(GetFingerprint(program), StringComparison.Ordinal))
        {
            return null;
        }

        var database = program.IsMySql ? "MySQL 9" : "PostgreSQL 15";
        var servers = program.Variables.Select(variable => variable.Storage == Storage.Key ? "Redis 7" : database);
        return string.Join(" and ", servers.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    /// <summary>A replay can't confirm what a script or a mutex decides, because neither reaches a server.</summary>
    internal static bool IsDecidedByServers(ConcurrentProgram program) =>
        program.Mutexes.IsEmpty && !ScriptDetector.IsScript(program);

    internal static string GetFingerprint(ConcurrentProgram program) =>
        Fingerprint.Of(ProgramText.Print(program)).ToString("x16", CultureInfo.InvariantCulture)[..FingerprintLength];
}
